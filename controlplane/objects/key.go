package objects

import (
	"crypto/rand"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/aws/apierr"
)

const maxKey = 1024 // S3's limit, in bytes

// CheckKey returns an error unless a text can be an object's key.
func CheckKey(key string) error {
	if len(key) > maxKey {
		return apierr.New("KeyTooLongError", "The key is longer than %d bytes.", maxKey)
	}
	if key == "" || !utf8.ValidString(key) || strings.Contains(key, "\x00") {
		return apierr.New("InvalidArgument", "The key %q is not valid. It must be UTF-8 text without a zero byte.", apierr.Clip(key))
	}
	return nil
}

// HasOddSegment reports whether a program that treats a key as a path would reach another object, or leave the bucket.
func HasOddSegment(key string) bool {
	return key != "" && slices.ContainsFunc(strings.Split(strings.TrimSuffix(key, "/"), "/"), func(segment string) bool {
		return segment == "" || segment == "." || segment == ".."
	})
}

// NewBucketID returns a model.Bucket.ID: STORE-ACCOUNT-RANDOM. The engine finds an account's buckets by this form.
func NewBucketID(store, account string) string {
	return store + "-" + account + "-" + strings.ToLower(rand.Text()[:16])
}

// keptMark follows the store in the ID of a kept copy, which therefore does not count for its account's quota.
const keptMark = "kept"

// NewKeptID returns a model.KeptBucket.ID.
func NewKeptID(store, account string) string { return NewBucketID(store+"-"+keptMark, account) }

// AccountPrefix returns the beginning that a bucket's ID shares with those of its owner's other buckets.
func AccountPrefix(bucketID string) string { return bucketID[:strings.LastIndexByte(bucketID, '-')+1] }

// OwnerOf returns the account in a bucket's ID.
func OwnerOf(bucketID string) string {
	parts := strings.Split(bucketID, "-")
	return parts[max(len(parts)-2, 0)]
}

// Charge returns what a version, delete marker, upload or part counts for the quota. The minimum also bounds their number.
func Charge(size int64) int64 { return max(size, 4<<10) }
