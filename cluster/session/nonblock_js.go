package session

// openNonblock is zero because the browser's in-memory file system has no pipes.
const openNonblock = 0
