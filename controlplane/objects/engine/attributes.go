package engine

import (
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"strings"

	"github.com/versity/versitygw/backend"
	"github.com/versity/versitygw/backend/meta"
	"github.com/versity/versitygw/backend/posix"
	"github.com/versity/versitygw/s3err"
)

// The names of versitygw's extended attributes, without "user.".
const (
	attrETag         = "etag"
	attrVersion      = "version-id"
	attrDeleteMarker = "delete-marker"
	attrParts        = "mp-metadata"
	attrChecksums    = "checksums"
)

// attrPartRuns replaces attrParts, which grows with the number of parts. ext4 has only 4 KiB for all attributes of a file.
const attrPartRuns = "part-runs"

// maxRuns bounds attrPartRuns. An object with more changes of the part size is recorded as one part.
const maxRuns = 32

type partRuns struct {
	Upload string
	Runs   [][2]int64 // a size, and the number of consecutive parts that have it
}

// attributes stores versitygw's metadata as extended attributes.
type attributes struct{ meta.XattrMeta }

func (a attributes) StoreAttribute(f *os.File, bucket, object, name string, value []byte) error {
	if name == attrParts {
		parts, err := backend.UnmarshalMpUploadMetadata(value, false)
		if err != nil {
			return err
		}
		name = attrPartRuns
		if value, err = json.Marshal(runsOf(parts)); err != nil {
			return err
		}
	}
	err := a.XattrMeta.StoreAttribute(f, bucket, object, name, value)
	if errors.Is(err, s3err.GetAPIError(s3err.ErrNoSpaceLeftOnDevice)) && checkSpace(0) == nil {
		return refusal(http.StatusBadRequest, "MetadataTooLarge", "The object's headers, metadata and tags together are too large for the file system.")
	}
	if err == nil && f != nil && name == attrETag && strings.HasPrefix(object, posix.MetaTmpMultipartDir) {
		return f.Sync() // a part's data must be on disk before versitygw gives it a name
	}
	return err
}

func (a attributes) RetrieveAttribute(f *os.File, bucket, object, name string) ([]byte, error) {
	if name != attrParts {
		return a.XattrMeta.RetrieveAttribute(f, bucket, object, name)
	}
	value, err := a.XattrMeta.RetrieveAttribute(f, bucket, object, attrPartRuns)
	if err != nil {
		return nil, err
	}
	var r partRuns
	if err := json.Unmarshal(value, &r); err != nil {
		return nil, err
	}
	parts, end := backend.MpUploadMetadata{UploadID: r.Upload}, int64(0)
	for _, run := range r.Runs {
		for range run[1] {
			end += run[0]
			parts.Parts = append(parts.Parts, end)
		}
	}
	return backend.MarshalMpUploadMetadata(parts, false)
}

func runsOf(parts backend.MpUploadMetadata) partRuns {
	r, start := partRuns{Upload: parts.UploadID}, int64(0)
	for _, end := range parts.Parts {
		if last := len(r.Runs) - 1; last >= 0 && r.Runs[last][0] == end-start {
			r.Runs[last][1]++
		} else {
			r.Runs = append(r.Runs, [2]int64{end - start, 1})
		}
		start = end
	}
	if len(r.Runs) > maxRuns {
		r.Runs = [][2]int64{{start, 1}}
	}
	return r
}

// readAttribute returns "" if the file lacks the attribute.
func readAttribute(path, name string) (string, error) {
	value, err := attributes{}.RetrieveAttribute(nil, path, "", name)
	if errors.Is(err, meta.ErrNoSuchKey) {
		return "", nil
	}
	return string(value), err
}

// attribute is readAttribute for a caller that treats an unreadable attribute as absent.
func attribute(path, name string) string {
	value, _ := readAttribute(path, name)
	return value
}

func setAttribute(path, name, value string) error {
	return attributes{}.StoreAttribute(nil, path, "", name, []byte(value))
}

func copyAttributes(from, to string) error {
	names, err := attributes{}.ListAttributes(from, "")
	for _, name := range names {
		value, err := readAttribute(from, name)
		if err == nil {
			err = setAttribute(to, name, value)
		}
		if err != nil {
			return err
		}
	}
	return err
}
