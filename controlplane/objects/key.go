package objects

import (
	"crypto/rand"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	maxKey     = 1024 // S3's limit, in bytes
	maxSegment = 255  // of a file name
	// ReservedSegment is the directory in which the engine keeps a bucket's multipart uploads.
	ReservedSegment = ".sgwtmp"
)

// CheckKey returns an error unless a key can be stored as a file, and listed, under exactly that name.
func CheckKey(key string) error {
	refuse := func(why string) error {
		return apierr.New("InvalidArgument", "The key %q is not supported: %s.", apierr.Clip(key), why)
	}
	if len(key) > maxKey {
		return apierr.New("KeyTooLongError", "The key is longer than %d bytes.", maxKey)
	}
	if !utf8.ValidString(key) || strings.ContainsFunc(key, absentFromXML) {
		return refuse("it must be UTF-8 without control characters")
	}
	for segment := range strings.SplitSeq(strings.TrimSuffix(key, "/"), "/") {
		switch {
		case segment == "":
			return refuse("it must not be empty, begin with a slash or contain two slashes in a row")
		case segment == "." || segment == ".." || segment == ReservedSegment:
			return refuse(`a part between slashes must not be "` + segment + `"`)
		case len(segment) > maxSegment:
			return apierr.New("KeyTooLongError", "A part of the key between slashes is longer than %d bytes.", maxSegment)
		}
	}
	return nil
}

func absentFromXML(r rune) bool {
	return r < ' ' && r != '\t' && r != '\n' && r != '\r' || r == 0xFFFE || r == 0xFFFF
}

// NewBucketID returns a model.Bucket.ID: STORE-ACCOUNT-RANDOM. The engine finds an account's buckets by this form.
func NewBucketID(store, account string) string {
	return store + "-" + account + "-" + strings.ToLower(rand.Text()[:16])
}

// AccountPrefix returns the beginning that a bucket's ID shares with those of its owner's other buckets.
func AccountPrefix(bucketID string) string { return bucketID[:strings.LastIndexByte(bucketID, '-')+1] }
