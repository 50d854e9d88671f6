// Package record writes frames to files that can be viewed without a terminal: GIF, PNG, SVG, HTML, asciicast,
// subtitles and plain text. Each format is a [Writer].
//
// In images, block, box-drawing and braille characters are drawn as shapes that fill their cells, so they do not depend
// on a font. Raster formats use an embedded bitmap font for all other text. The output is deterministic.
package record
