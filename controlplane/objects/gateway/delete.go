package gateway

import (
	"encoding/xml"
	"net/http"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/controlplane/api/wire/gen/s3"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

const (
	maxDeletions = 1000 // S3's limit
	// maxDeletionElements has room for all members of each deletion.
	maxDeletionElements = 7 * maxDeletions
	// parallelDeletions lets deletions share the file system's commits.
	parallelDeletions = 16
)

type deletion struct {
	Key                          string
	Version                      string `xml:"VersionId"`
	ETag, LastModifiedTime, Size string // conditions

	header http.Header // for the engine
}

type deletionResult struct {
	Key           string
	Version       string `xml:"VersionId,omitempty"`
	DeleteMarker  bool   `xml:",omitempty"`
	MarkerVersion string `xml:"DeleteMarkerVersionId,omitempty"`
	Code, Message string `xml:",omitempty"`
}

// deleteObjects authorizes and deletes each key separately, so one refusal does not affect the other keys.
func (x *exchange) deleteObjects() error {
	var in struct {
		Objects []deletion `xml:"Object"`
		Quiet   bool
	}
	var refusals []error
	err := x.Work(len(x.document), func() error {
		if bounded.UnmarshalXML(x.document, maxDeletionElements, &in) != nil || len(in.Objects) == 0 || len(in.Objects) > maxDeletions {
			return apierr.New("MalformedXML", "The request must be well-formed XML that names 1 to %d objects.", maxDeletions)
		}
		for i, d := range in.Objects {
			refusals, in.Objects[i].header = append(refusals, x.mayDelete(d)), http.Header{}
			x.takeBypass(in.Objects[i].header, d.Key, d.Version)
		}
		return nil
	})
	if err != nil {
		return err
	}

	x.liftDeadlines()
	results := make([]deletionResult, len(in.Objects))
	x.keepWaiting(func() {
		var all errgroup.Group
		all.SetLimit(parallelDeletions)
		for i, d := range in.Objects {
			all.Go(func() error {
				results[i] = x.deleteOne(d, refusals[i])
				return nil
			})
		}
		_ = all.Wait() // the results have the errors
	})
	out := struct {
		XMLName        xml.Name
		Deleted, Error []deletionResult
	}{XMLName: xml.Name{Space: namespace, Local: "DeleteResult"}}
	for _, r := range results {
		x.LogDeletion(r.Key, r.Version, r.Code)
		if r.Code != "" {
			out.Error = append(out.Error, r)
		} else if !in.Quiet {
			out.Deleted = append(out.Deleted, r)
		}
	}
	document, err := xml.Marshal(out)
	if err != nil {
		return x.fail(err)
	}
	x.writeXML(http.StatusOK, append([]byte(xml.Header), document...))
	return nil
}

func (x *exchange) mayDelete(d deletion) error {
	if err := objects.CheckKey(d.Key); err != nil {
		return err
	}
	need, err := x.permission(x.op, x.bucket, d.Key, d.Version)
	if err != nil {
		return err
	}
	return x.env.Require(x.Call, need.With("s3:if-match", d.ETag))
}

func (x *exchange) deleteOne(d deletion, err error) deletionResult {
	var header http.Header
	if err == nil {
		r := objects.ForVersion("DeleteObject", http.MethodDelete, d.Key, d.Version)
		r.Header = d.header
		for name, value := range map[string]string{"If-Match": d.ETag, "X-Amz-If-Match-Last-Modified-Time": d.LastModifiedTime, "X-Amz-If-Match-Size": d.Size} {
			if value != "" {
				r.Header.Set(name, value)
			}
		}
		header, err = x.bucket.Call(x.Call, r, nil)
	}
	result := deletionResult{Key: d.Key, Version: d.Version}
	if err != nil {
		e := s3.Service.Refusal(apierr.From(err))
		result.Code, result.Message = e.Code, e.Message
	} else if header.Get("X-Amz-Delete-Marker") == "true" {
		result.DeleteMarker, result.MarkerVersion = true, header.Get("X-Amz-Version-Id")
	}
	return result
}
