// Package sitecopy is the format of a copy at another site, and the transfer of such a copy.
//
// A copy is a tree of blobs, which are named by their SHA-256. The root lists groups, and a group's index lists files of a
// snapshot repository. The files are encrypted, so the holder of a copy learns only their names and sizes. A digest names
// one content for ever, so nobody can change a copy that was received. See controlplane/site/DESIGN.md.
package sitecopy

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"
)

const (
	// Format is the newest format that this code reads, and the format that it writes.
	Format = 1
	// MaxBlob is the size of the largest blob in bytes. A blob must fit into one message between a server and a host.
	MaxBlob = 62 << 20
	// minCharge is what a small blob counts for a quota, because it takes a whole block of a file system.
	minCharge = 4096
	// maxName is the longest path of a group, and the longest name in an index.
	maxName = 255
)

// Charge returns how many bytes a blob counts for a quota.
func Charge(size int64) int64 { return max(size, minCharge) }

// Digest is the SHA-256 of a blob.
type Digest [sha256.Size]byte

// Sum returns the digest of a blob.
func Sum(blob []byte) Digest { return sha256.Sum256(blob) }

// ParseDigest reads the result of String.
func ParseDigest(text string) (d Digest, err error) {
	err = d.UnmarshalText([]byte(text))
	return d, err
}

// String returns the digest in hexadecimal.
func (d Digest) String() string { return hex.EncodeToString(d[:]) }

// Short returns the beginning of the digest, by which people name a copy.
func (d Digest) Short() string { return d.String()[:12] }

// MarshalText implements encoding.TextMarshaler.
func (d Digest) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (d *Digest) UnmarshalText(text []byte) error {
	if len(text) != hex.EncodedLen(len(d)) {
		return errors.New("a digest must have 64 hexadecimal digits")
	}
	_, err := hex.Decode(d[:], text)
	return err
}

// Ref names a blob, and says where its sender finds it.
type Ref struct {
	Digest Digest `json:"digest"`
	Size   int64  `json:"size"`
	// Path is the name of a repository's file. It is empty for a root, a description and an index.
	Path string `json:"path,omitempty"`
}

// RefTo returns the reference to a blob that is no file of a repository.
func RefTo(blob []byte) Ref { return Ref{Digest: Sum(blob), Size: int64(len(blob))} }

// Root is the blob whose digest names a copy.
type Root struct {
	Format int `json:"format"`
	// Made is when the data was captured, by the sender's clock.
	Made time.Time `json:"made"`
	// Description is the encrypted list of the instances that can be recovered.
	Description Ref     `json:"description"`
	Groups      []Group `json:"groups"`
}

// Group is some files of a repository. Several groups can have the same path.
type Group struct {
	Path  string `json:"path"` // as GroupOf returns it
	Index Ref    `json:"index"`
	Bytes int64  `json:"bytes"` // the charges of its files
}

// TopGroup is the path of the files that are in no folder.
const TopGroup = "."

// GroupOf returns the path of a file's group, and the file's name in it. Each directory of blocks is a group, so an index
// stays small however large a disk is. The other files of a folder are one more group.
func GroupOf(file string) (group, name string) {
	parts := strings.Split(file, "/")
	switch {
	case len(parts) == 1:
		return TopGroup, file
	case len(parts) == 4 && parts[1] == "b":
		return path.Dir(file), parts[3]
	}
	return parts[0], strings.Join(parts[1:], "/")
}

// Bytes returns what the whole copy counts for a quota, if it shares nothing with another copy.
func (r *Root) Bytes() int64 {
	total := Charge(r.Description.Size)
	for _, g := range r.Groups {
		total += Charge(g.Index.Size) + g.Bytes
	}
	return total
}

// Encode returns the root's blob.
func (r *Root) Encode() ([]byte, error) {
	r.Format = Format
	return json.Marshal(r)
}

// maxGroupBytes keeps the sum of all groups of a root far below the largest int64.
const maxGroupBytes = 1 << 44

// DecodeRoot reads a root that another cloud has written.
func DecodeRoot(blob []byte) (*Root, error) {
	r := new(Root)
	if err := json.Unmarshal(blob, r); err != nil {
		return nil, fmt.Errorf("%w: its root is invalid: %w", ErrInvalid, err)
	}
	if r.Format > Format {
		return nil, fmt.Errorf("%w: a newer release of Mica has written it; upgrade this cloud", ErrInvalid)
	}
	if !validSize(r.Description.Size) {
		return nil, fmt.Errorf("%w: its description has an invalid size", ErrInvalid)
	}

	for _, g := range r.Groups {
		if !validName(g.Path) || !validSize(g.Index.Size) || g.Bytes < 0 || g.Bytes > maxGroupBytes {
			return nil, fmt.Errorf("%w: its root has the invalid group %.100q", ErrInvalid, g.Path)
		}
	}
	return r, nil
}

func validSize(size int64) bool { return size >= 0 && size <= MaxBlob }

// validName reports whether a path stays below a directory on every system.
func validName(name string) bool {
	return len(name) <= maxName && fs.ValidPath(name) && !strings.ContainsAny(name, "\\:\x00")
}

// Entry is a file in an index.
type Entry struct {
	Name   string // below the group's path
	Size   int64
	Digest Digest
}

// Index lists the files of a group, sorted by name.
type Index []Entry

// Encode sorts the index, and returns its blob. Equal indexes have equal blobs, so an unchanged group is never sent again.
func (x Index) Encode() []byte {
	slices.SortFunc(x, func(a, b Entry) int { return strings.Compare(a.Name, b.Name) })

	var blob []byte
	for _, e := range x {
		blob = append(blob, byte(len(e.Name)))
		blob = append(blob, e.Name...)
		blob = binary.BigEndian.AppendUint32(blob, uint32(e.Size))
		blob = append(blob, e.Digest[:]...)
	}
	return blob
}

// DecodeIndex reads an index that another cloud has written.
func DecodeIndex(blob []byte) (Index, error) {
	var x Index
	for len(blob) > 0 {
		nameEnd := 1 + int(blob[0])
		end := nameEnd + 4 + sha256.Size
		if len(blob) < end {
			return nil, fmt.Errorf("%w: an index is truncated", ErrInvalid)
		}

		e := Entry{
			Name:   string(blob[1:nameEnd]),
			Size:   int64(binary.BigEndian.Uint32(blob[nameEnd:])),
			Digest: Digest(blob[nameEnd+4 : end]),
		}
		inOrder := len(x) == 0 || x[len(x)-1].Name < e.Name
		if !validName(e.Name) || e.Name == "." || !validSize(e.Size) || !inOrder {
			return nil, fmt.Errorf("%w: an index has the invalid entry %.100q", ErrInvalid, e.Name)
		}
		x = append(x, e)
		blob = blob[end:]
	}
	return x, nil
}

// Find returns the entry with a name.
func (x Index) Find(name string) (Entry, bool) {
	n, found := slices.BinarySearchFunc(x, name, func(e Entry, name string) int { return strings.Compare(e.Name, name) })
	if !found {
		return Entry{}, false
	}
	return x[n], true
}

// Bytes returns the charges of all files.
func (x Index) Bytes() (total int64) {
	for _, e := range x {
		total += Charge(e.Size)
	}
	return total
}

// Ref returns the reference to one of the group's files.
func (g Group) Ref(e Entry) Ref {
	return Ref{Digest: e.Digest, Size: e.Size, Path: path.Join(g.Path, e.Name)}
}

// Kind says why a cloud holds a copy.
type Kind string

// The kinds of copy.
const (
	Backup   Kind = "backup"   // a backup of the other cloud
	Incoming Kind = "incoming" // instances that move here
	Outgoing Kind = "outgoing" // instances that the other cloud fetches, because it accepts no connections
)

// Copy is a complete copy in a store.
type Copy struct {
	Root Digest `json:"root"`
	Kind Kind   `json:"kind"`
	// Made is what the sender says. Received is by the holder's clock, so only Received decides anything.
	Made     time.Time `json:"made"`
	Received time.Time `json:"received"`
	Bytes    int64     `json:"bytes"`
}

// repositoryPrefix begins the ID under which hosts read a copy like a snapshot repository.
const repositoryPrefix = "site/"

// RepositoryID returns the ID under which hosts read a site's copy.
func RepositoryID(site string, root Digest) string {
	return repositoryPrefix + site + "/" + root.String()
}

// ParseRepositoryID reverses RepositoryID. It reports false for the ID of an ordinary repository.
func ParseRepositoryID(id string) (site string, root Digest, ok bool) {
	rest, ok := strings.CutPrefix(id, repositoryPrefix)
	site, digest, _ := strings.Cut(rest, "/")
	root, err := ParseDigest(digest)
	return site, root, ok && err == nil && ValidSiteName(site)
}

// ValidSiteName reports whether a name has 1 to 32 lower-case letters, digits and dashes, and begins with a letter.
// The name becomes a part of paths.
func ValidSiteName(name string) bool {
	const letters = "abcdefghijklmnopqrstuvwxyz"
	return name != "" && len(name) <= 32 && strings.Contains(letters, name[:1]) && strings.Trim(name, letters+"0123456789-") == ""
}
