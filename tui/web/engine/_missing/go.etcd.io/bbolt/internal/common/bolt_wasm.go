package common

// MaxMapSize and MaxAllocSize have the same values as on other 32-bit platforms.
const (
	MaxMapSize   = 0x7FFFFFFF
	MaxAllocSize = 0xFFFFFFF
)
