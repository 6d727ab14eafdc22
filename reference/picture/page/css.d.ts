/** Lets the scripts of pages import style sheets, which the bundler then collects. */

declare module '*.css';
