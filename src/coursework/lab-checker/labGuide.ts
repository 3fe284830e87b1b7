/** The words with which a message refers to the manual. The page turns them into a link. */
export const LAB_GUIDE = '“Checking your lab” in the manual';
