/** `lab-pictures` for a lab that has none. */
export const pictures = undefined;
