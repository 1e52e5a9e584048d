package engine

import (
	"cmp"
	"crypto/md5"
	"crypto/rand"
	"encoding/hex"
	"encoding/xml"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/oklog/ulid/v2"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// minPart is S3's limit for each part but the last.
const minPart = 5 << 20

var errNoUpload = notFound("NoSuchUpload", "The upload does not exist. It may have been completed or aborted.")

func (c localCall) findUpload(tx *local.Tx) (*local.Version, error) {
	if u := tx.Upload(c.Key, c.Query.Get("uploadId")); u != nil {
		return u, nil
	}
	return nil, errNoUpload
}

// uploadChecksum returns the algorithm that a new upload names, with the checksum's type as the value.
func (c *call) uploadChecksum() (checksum.Sum, error) {
	sum, err := givenChecksum(c.Request)
	a, kind := sum.Algorithm, strings.ToUpper(c.Header.Get(checksum.HeaderType))
	switch {
	case err != nil || (a == "" && kind == ""):
		return checksum.Sum{}, err
	case a == checksum.Default && cmp.Or(kind, checksum.FullObject) == checksum.FullObject, kind == checksum.FullObject && a.IsCRC():
		return checksum.Sum{Algorithm: a, Value: checksum.FullObject}, nil
	case a != "" && a != checksum.Default && cmp.Or(kind, checksum.Composite) == checksum.Composite:
		return checksum.Sum{Algorithm: a, Value: checksum.Composite}, nil
	}
	return checksum.Sum{}, apierr.New("InvalidRequest", "The checksum type %q cannot be used with the algorithm %q.", apierr.Clip(kind), a)
}

func (c localCall) createUpload() (_ *http.Response, err error) {
	u, now := c.newVersion(), time.Now()
	if u.Checksum, err = c.uploadChecksum(); err != nil {
		return nil, err
	}
	if err := c.store.CheckSpace(0); err != nil {
		return nil, err
	}
	u.ID, u.Millis = ulid.MustNew(ulid.Timestamp(now), rand.Reader).String(), now.UnixMilli()
	if u.Encryption != nil && u.Encryption.Mode == sse.ModeKMS {
		u.ID += objects.KMSUploadSuffix
	}

	resp := newDocument("InitiateMultipartUploadResult").add("Bucket", c.bucket).add("Key", c.Key).add("UploadId", u.ID).response()
	c.showEncryption(resp.Header, u.Encryption)
	if u.Checksum.Algorithm != "" {
		resp.Header.Set(checksum.HeaderAlgorithm, string(u.Checksum.Algorithm))
		resp.Header.Set(checksum.HeaderType, u.Checksum.Value)
	}
	return resp, c.Update(func(tx *local.Tx) error {
		tx.AddUpload(u)
		return nil
	})
}

// openUpload returns the upload that the request names, and its secret.
func (c localCall) openUpload() (u *local.Version, secret []byte, err error) {
	err = c.View(func(tx *local.Tx) (err error) {
		if u, err = c.findUpload(tx); err == nil {
			secret, err = c.secretOf(u.Encryption)
		}
		return err
	})
	return u, secret, err
}

// unlockUpload succeeds if the ticket has the secret that UploadPart needs.
func (c localCall) unlockUpload() (*http.Response, error) {
	_, _, err := c.openUpload()
	return respond(http.StatusOK), err
}

func (c localCall) uploadPart() (*http.Response, error) {
	u, secret, err := c.openUpload()
	if err != nil {
		return nil, err
	}
	p, algorithm := c.payload, cmp.Or(u.Checksum.Algorithm, checksum.Default)
	shown := cmp.Or(u.Checksum.Algorithm, p.given.Algorithm)
	if cmp.Or(p.given.Algorithm, shown) != shown {
		return nil, apierr.New("InvalidRequest", "The upload uses the checksum %s, but the part has %s.", shown, p.given.Algorithm)
	}
	p.compute(algorithm)
	p.compute(checksum.MD5)
	staged, part, err := c.stage(secret)
	if err != nil {
		return nil, err
	}
	defer staged.Close()

	part.Number, _ = strconv.Atoi(c.Query.Get("partNumber")) // the gateway has checked it
	part.Checksum = p.sum(algorithm)
	uploaded, resp := local.UploadedPart{Part: part, Blob: staged.Blob, ETag: p.etag(), Millis: time.Now().UnixMilli()}, respond(http.StatusOK)
	resp.Header.Set("ETag", uploaded.ETag)
	if shown != "" {
		uploaded.Given = p.sum(shown)
		resp.Header.Set(shown.Header(), uploaded.Given.Value)
	}
	c.showEncryption(resp.Header, u.Encryption)
	return resp, c.Update(func(tx *local.Tx) error {
		u, err := c.findUpload(tx)
		if err == nil {
			tx.PutPart(u, uploaded)
		}
		return err
	})
}

func (c localCall) abortUpload() (*http.Response, error) {
	return respond(http.StatusNoContent), c.Update(func(tx *local.Tx) error {
		u, err := c.findUpload(tx)
		if err != nil {
			return err
		}
		if text := c.Header.Get("X-Amz-If-Match-Initiated-Time"); text != "" && text != u.Modified().Format(http.TimeFormat) {
			return objects.ErrPrecondition
		}
		tx.EndUpload(u, nil)
		return nil
	})
}

// listedPart is a part in the request that completes an upload.
type listedPart struct {
	PartNumber int
	ETag       string
	Checksums  []struct {
		XMLName xml.Name
		Value   string `xml:",chardata"`
	} `xml:",any"`
}

// completeUpload moves no data: the parts become the version's blobs.
func (c localCall) completeUpload() (*http.Response, error) {
	var in struct {
		Parts []listedPart `xml:"Part"`
	}
	if c.readDocument(&in) != nil || len(in.Parts) == 0 {
		return nil, errMalformedXML
	}

	var v *local.Version
	err := c.Update(func(tx *local.Tx) error {
		u, err := c.findUpload(tx)
		if err != nil {
			if v = tx.Latest(c.Key); v.Exists() && v.Upload != "" && v.Upload == c.Query.Get("uploadId") { // the client repeats its request
				return nil
			}
			return err
		}
		parts, err := selectParts(u, in.Parts, slices.Collect(tx.Parts(u, 0)))
		if err != nil {
			return err
		}
		var content *local.Content
		v, content = assemble(*u, parts)
		if err := cmp.Or(c.checkAssembled(u, v), c.mayPublish(tx)); err != nil {
			return err
		}

		used := map[int]bool{}
		for _, p := range parts {
			used[p.Part.Number] = true
		}
		tx.EndUpload(u, used)
		c.publish(tx, v, content)
		return nil
	})
	if err != nil {
		return nil, err
	}

	location := url.URL{Scheme: "http", Host: "engine", Path: "/" + c.bucket + "/" + c.Key}
	d := newDocument("CompleteMultipartUploadResult").add("Location", location.String()).add("Bucket", c.bucket).add("Key", c.Key).add("ETag", v.ETag)
	if v.Checksum.Value != "" {
		d.checksum(v.Checksum).add("ChecksumType", v.Checksum.Type())
	}
	resp := d.response()
	c.showWritten(resp.Header, v)
	return resp, nil
}

// selectParts returns the uploaded parts that the client lists.
func selectParts(u *local.Version, listed []listedPart, uploaded []local.UploadedPart) (parts []local.UploadedPart, err error) {
	for i, l := range listed {
		if i > 0 && l.PartNumber <= listed[i-1].PartNumber {
			return nil, apierr.New("InvalidPartOrder", "The parts must be listed in ascending order of their numbers.")
		}
		at, found := slices.BinarySearchFunc(uploaded, l.PartNumber, func(p local.UploadedPart, n int) int { return p.Part.Number - n })
		if !found || strings.Trim(l.ETag, `"`) != strings.Trim(uploaded[at].ETag, `"`) {
			return nil, apierr.New("InvalidPart", "Part %d has not been uploaded, or has another ETag.", l.PartNumber)
		}
		p, checked := uploaded[at], false
		for _, e := range l.Checksums {
			sum := checksum.Sum{Algorithm: checksum.Algorithm(strings.TrimPrefix(e.XMLName.Local, "Checksum")), Value: e.Value}
			if !sum.Algorithm.Known() || sum.Value == "" {
				continue
			}
			checked = true
			if sum != p.Given && sum != p.Part.Checksum {
				return nil, apierr.New("InvalidPart", "Part %d was not uploaded with this %s.", l.PartNumber, sum.Algorithm)
			}
		}
		if !checked && u.Checksum.Value == checksum.Composite {
			return nil, apierr.New("InvalidRequest", "The upload uses the checksum %s, which is missing for part %d.", u.Checksum.Algorithm, l.PartNumber)
		}
		parts = append(parts, p)
	}

	for _, p := range parts[:len(parts)-1] {
		if p.Part.Size < minPart {
			return nil, apierr.New("EntityTooSmall", "Part %d has %d bytes. Only the last part may be smaller than 5 MiB.", p.Part.Number, p.Part.Size)
		}
	}
	return parts, nil
}

// assemble turns an upload into a version.
func assemble(v local.Version, parts []local.UploadedPart) (*local.Version, *local.Content) {
	content, etags, algorithm := new(local.Content), md5.New(), cmp.Or(v.Checksum.Algorithm, checksum.Default)
	var sums []checksum.Sum
	var sizes []int64
	for _, p := range parts {
		content.Blobs, content.Parts = append(content.Blobs, p.Blob), append(content.Parts, p.Part)
		digest, _ := hex.DecodeString(strings.Trim(p.ETag, `"`)) // it is an MD5
		etags.Write(digest)
		v.Size += p.Part.Size
		if p.Part.Checksum.Algorithm == algorithm {
			sums, sizes = append(sums, p.Part.Checksum), append(sizes, p.Part.Size)
		}
	}

	v.Upload, v.ETag = v.ID, fmt.Sprintf(`"%x-%d"`, etags.Sum(nil), len(parts))
	switch {
	case len(sums) < len(parts): // a converted part may have no checksum
		v.Checksum = checksum.Sum{}
	case v.Checksum.Value == checksum.Composite:
		v.Checksum = algorithm.Compose(sums)
	default:
		v.Checksum = algorithm.Join(sums, sizes)
	}
	return &v, content
}

// checkAssembled compares a version with what the client expects of it.
func (c *call) checkAssembled(u, v *local.Version) error {
	if size := c.Header.Get("X-Amz-Mp-Object-Size"); size != "" && size != strconv.FormatInt(v.Size, 10) {
		return apierr.New("InvalidRequest", "x-amz-mp-object-size is %s, but the parts have %d bytes.", apierr.Clip(size), v.Size)
	}
	if kind := c.Header.Get(checksum.HeaderType); kind != "" && !strings.EqualFold(kind, v.Checksum.Type()) {
		return apierr.New("InvalidRequest", "The upload's checksum has the type %s.", v.Checksum.Type())
	}
	if c.Keys.Customer != nil {
		if _, err := c.secretOf(u.Encryption); err != nil {
			return err
		}
	}

	given, err := givenChecksum(c.Request)
	withoutCount, _, _ := strings.Cut(v.Checksum.Value, "-")
	if given.Value != "" && (given.Algorithm != v.Checksum.Algorithm || (given.Value != v.Checksum.Value && given.Value != withoutCount)) {
		return badChecksum(given.Algorithm)
	}
	return err
}
