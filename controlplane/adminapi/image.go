package adminapi

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Image describes a file to import: its location, the image's name and settings, and what the image store detected.
type Image struct {
	Path         string `json:"path,omitempty"`   // on this host
	Format       string `json:"format,omitempty"` // qcow2 or raw
	SHA256       string `json:"sha256,omitempty"` // of the file, if the caller knows it
	Name         string `json:"name"`
	Description  string `json:"description,omitempty"`
	Region       string `json:"region,omitempty"`
	Arch         string `json:"arch"`
	Digest       string `json:"digest,omitempty"`
	Source       string `json:"source,omitempty"` // digest that the file was published with, such as sha512:...
	SizeBytes    int64  `json:"size_bytes,omitempty"`
	VirtualBytes int64  `json:"virtual_bytes,omitempty"`
	RootGiB      int    `json:"root_gib,omitempty"`  // default size of the root volume; 0 is DefaultRootGiB
	BootMode     string `json:"boot_mode,omitempty"` // legacy-bios, uefi or uefi-preferred; empty means detect from the disk
	SecureBoot   bool   `json:"secure_boot,omitempty"`
	TPM          string `json:"tpm_support,omitempty"` // v2.0
	ISO          bool   `json:"iso,omitempty"`         // the file is a CD; 0 in RootGiB is then the default for ISOs
	Public       bool   `json:"public"`
	Platform     string `json:"platform,omitempty"`     // linux or windows; empty: as an OVA says, or else linux
	Requirements string `json:"requirements,omitempty"` // in the text form of package requirements
	OVA          *OVA   `json:"ova,omitempty"`
	Note         string `json:"note,omitempty"`  // a warning about the file, for the user
	Check        bool   `json:"check,omitempty"` // only validate the registration; the file is sent later
}

// DefaultRootGiB is the default size of the root volume of an imported image whose disk is smaller, as for most AMIs.
const DefaultRootGiB = 8

// PathImageFile takes an image's file as the body of a PUT, and puts it into the image store
// of the server that is called. The query has sha256 and format; the answer is an Image, to
// be registered.
const PathImageFile = "/v1/images/file"

// ListedImage is an item of GET /v1/images.
type ListedImage struct {
	*model.Image
	// Overlap says why a copy adds no protection. It is empty for any other image.
	Overlap string `json:",omitempty"`
}

func (a *API) images(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out := []ListedImage{}
	for i := range store.Images.List(v) {
		out = append(out, ListedImage{Image: i, Overlap: string(copies.ImageOverlap(v, i))})
	}
	return out, nil
}

// Received reads an image's description from a request.
func (a *API) Received(r *http.Request) (in Image, err error) {
	d := json.NewDecoder(io.LimitReader(r.Body, 1<<20))
	d.DisallowUnknownFields()
	if err := d.Decode(&in); err != nil {
		return in, apierr.New("InvalidParameterValue", "invalid image request: %v", err)
	}
	return in, nil
}

func (a *API) addImage(r *http.Request) (any, error) {
	in, err := a.Received(r)
	if err != nil {
		return nil, err
	}
	if in.Check {
		id, err := a.checkImage(r.Context(), in)
		return map[string]any{"image_id": id}, err
	}
	if in, err = a.Import(r.Context(), in); err != nil {
		return nil, err
	}
	var id string
	err = a.DB.Update(r.Context(), store.Meta{Action: "RegisterImage", Actor: "operator"}, func(tx *store.Tx) (err error) {
		id, err = a.RegisterImage(tx, in)
		if image := store.Images.Get(tx, id); image != nil {
			in.ISO = image.ISO // the same file may have been imported as a disk before
		}
		return err
	})
	return map[string]any{"image_id": id, "image": in}, err
}

// checkImage does the checks for an image's registration that do not need the file. If the same file is already
// registered under the name, it returns that image's ID.
func (a *API) checkImage(ctx context.Context, in Image) (id string, err error) {
	if in.Format == "qcow2" { // stored as it is, so the digest is known by now
		in.Digest = strings.ToLower(in.SHA256)
	}
	err = a.DB.Update(ctx, store.Meta{Action: "RegisterImage", Actor: "operator"}, func(tx *store.Tx) error {
		if id, err = a.RegisterImage(tx, in); err != nil {
			return err
		}
		return errChecked
	})
	if errors.Is(err, errChecked) && store.Images.Get(a.DB.Stale(), id) != nil {
		return id, nil
	}
	if errors.Is(err, errChecked) || (in.Digest == "" && apierr.Is(err, "InvalidAMIName.Duplicate") && !a.ofAnother(in)) {
		return "", nil
	}
	return "", err
}

// ofAnother reports whether an existing image with the same name is known to come from a different file.
func (a *API) ofAnother(in Image) bool {
	for i := range store.Images.List(a.DB.Stale()) {
		if i.Name == in.Name && i.State == "available" && in.Source != "" && i.Source != "" && i.Source != in.Source {
			return true
		}
	}
	return false
}

func (a *API) receiveImage(r *http.Request) (any, error) {
	q := r.URL.Query()
	return a.Receive(r.Context(), Image{SHA256: q.Get("sha256"), Format: q.Get("format"), SizeBytes: max(r.ContentLength, 0)}, r.Body)
}
