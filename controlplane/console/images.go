package console

import (
	"errors"
	"io"
	"maps"
	"net/http"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/net/upload"
)

// listCatalog lists the images that ImportImage can import by name.
func (c *Console) listCatalog(w http.ResponseWriter, _ *http.Request) {
	images, err := c.cfg.Catalog()
	if err != nil {
		http.Error(w, "the server cannot read its image catalog: "+err.Error(), http.StatusInternalServerError)
		return
	}
	out := []map[string]string{}
	for _, i := range images {
		out = append(out, map[string]string{"name": i.Name, "title": i.Title, "user": i.User, "site": i.Site(), "note": i.Note})
	}
	answer(w, out)
}

// uploadSilence is how long an upload may send nothing before it is abandoned.
const uploadSilence = time.Minute

// uploadImage receives a disk file as the request's body, and calls ImportImage for it as the user. The query has the file's Size
// in bytes, and the image's Name, Architecture, Platform, LoginUser and Public. A dry run comes first, so a user without permission
// stores nothing.
//
// With DryRun in the query, only the checks run. Pages ask that way first, because a browser does not read a refusal while it
// is still sending.
func (c *Console) uploadImage(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	size, err := strconv.ParseInt(query.Get("Size"), 10, 64)
	if err != nil || size <= 0 {
		http.Error(w, "the file is empty", http.StatusBadRequest)
		return
	}
	tried := c.importUpload(r, true, upload.NewID(of(r).Account), "")
	if tried.code != http.StatusPreconditionFailed {
		tried.copyTo(w)
		return
	}
	file, err := c.cfg.Uploads.Reserve(of(r).Account, size)
	if errors.Is(err, upload.ErrLimit) {
		http.Error(w, err.Error(), http.StatusRequestEntityTooLarge)
		return
	} else if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	defer file.Release()
	if query.Has("DryRun") {
		answer(w, struct{}{})
		return
	}
	connection := http.NewResponseController(w)
	_ = connection.SetWriteDeadline(time.Time{}) // without deadlines there is none to lift
	checksum, err := file.Receive(patientReader{r.Body, connection})
	_ = connection.SetReadDeadline(time.Time{})
	if err != nil {
		c.cfg.Log.Info("an image upload failed", "account", of(r).Account, "err", err)
		http.Error(w, "the upload was interrupted, or the server could not store the file; try again", http.StatusBadRequest)
		return
	}
	c.importUpload(r, false, file.ID, checksum).copyTo(w)
}

// importUpload calls ImportImage for an upload, with the settings in the request's query. The page gets the API's own
// response.
func (c *Console) importUpload(r *http.Request, dryRun bool, id, checksum string) *responseRecorder {
	query := r.URL.Query()
	_, body, _ := client.Encode(gen.Service, "ImportImage", &gen.ImportImageRequest{ // a form cannot fail
		DryRun: ptr.NonZero(dryRun), Platform: ptr.NonZero(query.Get("Platform")),
		Architecture: ptr.NonZero(query.Get("Architecture")),
		TagSpecifications: client.TagSpecs("import-image-task", map[string]string{
			"mica:upload": id, "mica:checksum": checksum, "mica:image-name": query.Get("Name"),
			"mica:login-user": query.Get("LoginUser"), "mica:public": query.Get("Public"),
		}),
	})

	got := &responseRecorder{header: http.Header{}, code: http.StatusOK}
	if err := c.forward(got, r, body); err != nil {
		http.Error(got, err.Error(), http.StatusBadRequest)
	}
	return got
}

// copyTo sends an answer that has its own header.
func (k *responseRecorder) copyTo(w http.ResponseWriter) {
	maps.Copy(w.Header(), k.header)
	k.send(w, false)
}

// patientReader replaces the server's limit for a whole request with a limit for each read.
type patientReader struct {
	body       io.Reader
	connection *http.ResponseController
}

func (p patientReader) Read(b []byte) (int, error) {
	_ = p.connection.SetReadDeadline(time.Now().Add(uploadSilence))
	return p.body.Read(b)
}
