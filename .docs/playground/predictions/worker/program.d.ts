/** The build decides which file this is. */
declare module 'program';
