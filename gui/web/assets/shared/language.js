// The language of the page of a run, or of a course's start page. Each of them sets it first.

/** 0 is English, 1 is Spanish. */
export const language = { at: 0 };
