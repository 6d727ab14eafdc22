/** The module that the grader in a browser imports as `lab-pictures` if a lab has no pictures. */
export const pictures = undefined;
