package archive

import (
	"bytes"
	"context"
	"encoding/xml"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// extentsPerPart makes parts of up to 1 GiB, because an external store limits the size of a request. Tests lower it.
var extentsPerPart = 128

// lackingAtEnd is for an external store, where each write becomes the current version. It continues a key only if the
// store has exactly the beginning of the saved history, as after an interrupted restore.
func lackingAtEnd(saved []version, have []objects.Version) []version {
	if len(have) >= len(saved) {
		return nil
	}
	for i, v := range saved[:len(have)] {
		got := have[len(have)-1-i]
		ofParts := strings.Contains(got.ETag+v.ETag, "-")
		if got.DeleteMarker != v.DeleteMarker || got.Size != v.Size || got.ETag != v.ETag && !ofParts {
			return nil
		}
	}
	return saved[len(have):]
}

func (r *restorer) writeExternal(ctx context.Context, put objects.Request, v version, isNewKey bool) (err error) {
	condition := http.Header{}
	if isNewKey {
		condition.Set("If-None-Match", "*")
	}
	if len(v.Data) > extentsPerPart {
		err = r.writeParts(ctx, put, v, condition)
	} else {
		put.Header["If-None-Match"] = condition["If-None-Match"]
		_, err = r.send(ctx, put, v.Data)
	}
	if isNewKey && apierr.Is(err, "NotImplemented") { // the store has no conditional writes
		return r.writeExternal(ctx, put, v, false)
	}
	return err
}

func (r *restorer) writeParts(ctx context.Context, put objects.Request, v version, condition http.Header) (err error) {
	var upload objects.Upload
	create := objects.ForVersion("CreateMultipartUpload", http.MethodPost, put.Key, "")
	create.Header = put.Header
	if _, err := r.Call(ctx, create, &upload); err != nil {
		return err
	}
	defer func() {
		if err != nil {
			_ = r.Abort(ctx, upload) // if this fails too, the owner sees an incomplete upload
		}
	}()
	type part struct{ PartNumber, ETag string }
	var list struct {
		XMLName xml.Name `xml:"CompleteMultipartUpload"`
		Parts   []part   `xml:"Part"`
	}
	for data := range slices.Chunk(v.Data, extentsPerPart) {
		req, number := objects.ForVersion("UploadPart", http.MethodPut, put.Key, ""), strconv.Itoa(len(list.Parts)+1)
		req.Query.Set("uploadId", upload.ID)
		req.Query.Set("partNumber", number)
		header, err := r.send(ctx, req, data)
		if err != nil {
			return err
		}
		list.Parts = append(list.Parts, part{number, header.Get("ETag")})
	}
	document, err := xml.Marshal(list)
	if err != nil {
		return err
	}
	complete := objects.ForVersion("CompleteMultipartUpload", http.MethodPost, put.Key, "")
	complete.Query.Set("uploadId", upload.ID)
	complete.Header, complete.Body, complete.Length = condition, bytes.NewReader(document), int64(len(document))
	_, err = r.Call(ctx, complete, nil)
	return err
}
