package errdefs

// AtColumn says in which column of a line a refusal has its cause.
func AtColumn(col int, r *CommandError) *CommandError {
	r.Column = col
	return r
}

// NoSuchSeeDocs refuses a word; a page lists what would be too much for a line.
func NoSuchSeeDocs(what Noun, word string, valid []string, page string) *CommandError {
	r := NoSuch(what, word, valid)
	if len(valid) > 40 {
		r.Known, r.Hint = nil, page
	}
	return r
}

// TooLongError refuses a text of more than most bytes.
func TooLongError(text string, most int) *CommandError {
	return &CommandError{Reason: TooLong, N: int64(len(text)), Of: int64(most)}
}
