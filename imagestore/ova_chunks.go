package imagestore

import (
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
)

// chunkNamePattern matches the name of a chunk: a part of a large file that was split in an OVA (a VM's archive). The
// OVF standard (DSP0243) appends a nine-digit number to the file's name.
var chunkNamePattern = regexp.MustCompile(`^(.+)\.(\d{9})$`)

// keepChunk saves an archive member to a temporary file if it is a chunk. Chunks are not decoded until the archive has
// ended, because a file is compressed before it is split, and a zip file can list its chunks in any order.
func (u *unpacker) keepChunk(in io.Reader, name string) (isChunk bool, err error) {
	m := chunkNamePattern.FindStringSubmatch(name)
	if m == nil || u.isInDescriptor(name) || isAppleDouble(name) {
		return false, nil
	}
	file := m[1]
	n, _ := strconv.Atoi(m[2]) // the pattern allows only digits
	if u.chunks[file][n] != nil {
		return true, refuse("contents", "the archive contains %.80q twice", name)
	}

	limit := u.remainingBytes()
	for _, parts := range u.chunks {
		for _, chunk := range parts {
			limit -= chunk.size
		}
	}
	chunk, err := u.s.copyToTemp(u.ctx, in, limit)
	if err != nil {
		return true, u.explainError(err, name)
	}
	if u.chunks[file] == nil {
		u.chunks[file] = map[int]*tempFile{}
	}
	u.chunks[file][n] = chunk
	return true, nil
}

// joinChunks concatenates the chunks of each split file, and processes the result as a member of the archive.
func (u *unpacker) joinChunks() error {
	for _, file := range slices.Sorted(maps.Keys(u.chunks)) {
		count := int64(len(u.chunks[file]))
		if d := u.describedDiskOf(file); d != nil {
			count = max(count, d.chunks)
		}

		var parts []io.Reader
		for n := range count {
			chunk := u.chunks[file][int(n)]
			if chunk == nil {
				return refuse("truncated", "the chunk %09d of %.80q is missing: export or copy the machine again", n, file)
			}
			parts = append(parts, io.NewSectionReader(chunk, 0, chunk.size))
		}

		// The joined file may be compressed. Setting joining forbids it to be an archive, which could contain further
		// chunks.
		u.joining = true
		if err := u.unpackStream(io.MultiReader(parts...), file, 1); err != nil {
			return err
		}
		u.discardChunks(file)
	}
	return nil
}

// discardChunks removes the temporary files that hold the chunks of a split file.
func (u *unpacker) discardChunks(file string) {
	for _, chunk := range u.chunks[file] {
		chunk.discard()
	}
	delete(u.chunks, file)
}
