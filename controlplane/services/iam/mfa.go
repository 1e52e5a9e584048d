package iam

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"errors"
	"net/http"
	"net/url"
	"strings"

	"rsc.io/qr"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/arn"
	"github.com/micacloud/mica/internal/ptr"
)

const maxDevices = 8 // that a user has

func registerMFA(r *registry) {
	wire.HandlePrepared(r, writes("CreateVirtualMFADevice", "mfa"), prepareDevice, createDevice)
	wire.Handle(r, writes("DeleteVirtualMFADevice", "mfa"), deleteDevice)
	wire.Handle(r, reads("ListVirtualMFADevices", "mfa"), listVirtualDevices)
	wire.Handle(r, writes("EnableMFADevice", "user"), enableDevice)
	wire.Handle(r, writes("DeactivateMFADevice", "user"), deactivateDevice)
	wire.Handle(r, writes("ResyncMFADevice", "user"), resyncDevice)
	wire.Handle(r, reads("ListMFADevices", "user"), listDevices)
	wire.Handle(r, reads("GetMFADevice", "user"), getDevice)
	wire.Handle(r, writes("TagMFADevice", "mfa"), func(c *action.Call, in *iam.TagMFADeviceRequest) (*iam.TagMFADeviceResult, error) {
		return done[iam.TagMFADeviceResult](tagDevice(c, *in.SerialNumber, in.RequestTags(), nil))
	})
	wire.Handle(r, writes("UntagMFADevice", "mfa"), func(c *action.Call, in *iam.UntagMFADeviceRequest) (*iam.UntagMFADeviceResult, error) {
		return done[iam.UntagMFADeviceResult](tagDevice(c, *in.SerialNumber, nil, in.RemovedTagKeys()))
	})
	wire.Handle(r, reads("ListMFADeviceTags", "mfa"), func(c *action.Call, in *iam.ListMFADeviceTagsRequest) (*iam.ListMFADeviceTagsResponse, error) {
		d, err := findDevice(c, *in.SerialNumber)
		if err != nil {
			return nil, err
		}
		rows, truncated, next, err := tagPage(c, d.ID, d.Tags, in.Marker, in.MaxItems)
		return &iam.ListMFADeviceTagsResponse{Tags: rows, IsTruncated: truncated, Marker: next}, err
	})
}

// serial returns the serial number of an account's device.
func serial(account, path, name string) string {
	return arn.IAM(account, "mfa"+path+name)
}

func findDevice(c *action.Call, id string) (*model.MFADevice, error) {
	d := store.MFADevices.Get(c.Tx, id)
	if d == nil || d.Account != c.Account {
		return nil, noSuchEntity("VirtualMFADevice with serial number %s does not exist.", id)
	}
	return d, nil
}

// number returns how many rows there are whose keys begin with a prefix.
func number[R any](c *action.Call, t *store.Table[R], prefix string) (n int) {
	for range t.Prefix(c.Tx, "id", prefix) {
		n++
	}
	return n
}

// devicesOf returns the devices of a user or the root.
func devicesOf(r store.Reader, account, holder string) (out []*model.MFADevice) {
	for d := range store.MFADevices.By(r, "holder", store.Key(account, holder)) {
		out = append(out, d)
	}
	return out
}

// freshDevice is a seed with its picture, made before the transaction.
type freshDevice struct{ seed, text, picture []byte }

func prepareDevice(ctx context.Context, in *iam.CreateVirtualMFADeviceRequest) (any, error) {
	out := &freshDevice{seed: make([]byte, 40)}
	_, _ = rand.Read(out.seed) // it never fails: it ends the program instead
	out.text = []byte(base32.StdEncoding.EncodeToString(out.seed))
	account := action.Of(ctx).Account
	code, err := qr.Encode("otpauth://totp/"+url.PathEscape("Mica:"+ptr.Val(in.VirtualMFADeviceName)+"@"+account)+"?secret="+string(out.text)+"&issuer=Mica", qr.M)
	if err != nil {
		return nil, invalid("The device's name is too long.")
	}
	out.picture = code.PNG()
	return out, nil
}

func createDevice(c *action.Call, in *iam.CreateVirtualMFADeviceRequest) (*iam.CreateVirtualMFADeviceResponse, error) {
	if err := checkName("virtualMFADeviceName", *in.VirtualMFADeviceName); err != nil {
		return nil, err
	}
	path, err := checkPath(in.Path)
	if err != nil {
		return nil, err
	}
	tags, err := withTags(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}
	fresh := c.Prepared.(*freshDevice)
	d := &model.MFADevice{ID: serial(c.Account, path, *in.VirtualMFADeviceName), Account: c.Account, Name: *in.VirtualMFADeviceName, Path: path, Seed: fresh.seed, Created: c.Now(), Tags: tags}
	if store.MFADevices.Get(c.Tx, d.ID) != nil {
		return nil, exists("MFADevice entity at the same path and name already exists.")
	}
	if err := limit("MFADevicesPerAccount", number(c, store.MFADevices, serial(c.Account, "/", "")), maxUsers); err != nil {
		return nil, err
	}
	return &iam.CreateVirtualMFADeviceResponse{VirtualMFADevice: &iam.VirtualMFADevice{SerialNumber: &d.ID, Base32StringSeed: fresh.text, QRCodePNG: fresh.picture, Tags: tagsOf(tags)}}, store.MFADevices.Put(c.Tx, d)
}

func deleteDevice(c *action.Call, in *iam.DeleteVirtualMFADeviceRequest) (*iam.DeleteVirtualMFADeviceResult, error) {
	d, err := findDevice(c, *in.SerialNumber)
	if err != nil {
		return nil, err
	}
	if d.Holder != "" {
		return nil, conflict("MFA VirtualDevice in use. Must deactivate first.")
	}
	return done[iam.DeleteVirtualMFADeviceResult](store.MFADevices.Delete(c.Tx, d.ID))
}

func deviceID(d *model.MFADevice) string { return d.ID }

func listVirtualDevices(c *action.Call, in *iam.ListVirtualMFADevicesRequest) (*iam.ListVirtualMFADevicesResponse, error) {
	var all []*model.MFADevice
	for d := range store.MFADevices.Prefix(c.Tx, "id", serial(c.Account, "/", "")) {
		if status := ptr.Val(in.AssignmentStatus); status == "Assigned" && d.Holder == "" || status == "Unassigned" && d.Holder != "" {
			continue
		}
		all = append(all, d)
	}
	rows, truncated, next, err := page(c, "ListVirtualMFADevices", in.Marker, in.MaxItems, all, deviceID)
	return &iam.ListVirtualMFADevicesResponse{IsTruncated: truncated, Marker: next, VirtualMFADevices: mapped(rows, func(d *model.MFADevice) *iam.VirtualMFADevice {
		out := &iam.VirtualMFADevice{SerialNumber: &d.ID}
		if d.Holder == root {
			out.User = rootUser(c)
		} else if i := store.Identities.Get(c.Tx, d.Holder); i != nil {
			out.User = listedUser(i)
		}
		if d.Holder != "" {
			out.EnableDate = &d.Enabled
		}
		return out
	})}, err
}

// errCode is the answer to codes that a device did not make, or that were used.
func errCode() error {
	return apierr.WithStatus(http.StatusForbidden, "InvalidAuthenticationCode", "Authentication code for device is not valid.")
}

func enableDevice(c *action.Call, in *iam.EnableMFADeviceRequest) (*iam.EnableMFADeviceResult, error) {
	holder, _, err := holderID(c, in.UserName)
	if err != nil {
		return nil, err
	}
	d, err := findDevice(c, *in.SerialNumber)
	if err != nil {
		return nil, err
	}
	if d.Holder != "" {
		return nil, exists("MFA Device is already in use.")
	}
	if err := limit("MFADevicesPerUser", len(devicesOf(c.Tx, c.Account, holder)), maxDevices); err != nil {
		return nil, err
	}
	enabled, ok := synchronise(d, *in.AuthenticationCode1, *in.AuthenticationCode2, c.Now())
	if !ok {
		return nil, errCode()
	}
	enabled.Holder, enabled.Enabled = holder, c.Now()
	return done[iam.EnableMFADeviceResult](store.MFADevices.Put(c.Tx, enabled))
}

// heldDevice returns a device that a user has.
func heldDevice(c *action.Call, user *string, id string) (*model.MFADevice, string, error) {
	holder, name, err := holderID(c, user)
	if err != nil {
		return nil, "", err
	}
	d, err := findDevice(c, id)
	if err == nil && d.Holder != holder {
		err = noSuchEntity("MFA Device invalid for user.")
	}
	return d, name, err
}

func deactivateDevice(c *action.Call, in *iam.DeactivateMFADeviceRequest) (*iam.DeactivateMFADeviceResult, error) {
	old, _, err := heldDevice(c, in.UserName, *in.SerialNumber)
	if err != nil {
		return nil, err
	}
	d := *old
	d.Holder = ""
	return done[iam.DeactivateMFADeviceResult](store.MFADevices.Put(c.Tx, &d))
}

func resyncDevice(c *action.Call, in *iam.ResyncMFADeviceRequest) (*iam.ResyncMFADeviceResult, error) {
	old, _, err := heldDevice(c, in.UserName, *in.SerialNumber)
	if err != nil {
		return nil, err
	}
	if err := guessing.begin(old.ID, c.Now()); err != nil {
		return nil, err
	}
	d, ok := synchronise(old, *in.AuthenticationCode1, *in.AuthenticationCode2, c.Now())
	if !ok {
		return nil, errCode()
	}
	guessing.right(old.ID)
	return done[iam.ResyncMFADeviceResult](store.MFADevices.Put(c.Tx, d))
}

func listDevices(c *action.Call, in *iam.ListMFADevicesRequest) (*iam.ListMFADevicesResponse, error) {
	holder, name, err := holderID(c, in.UserName)
	if err != nil {
		return nil, err
	}
	rows, truncated, next, err := page(c, "ListMFADevices"+holder, in.Marker, in.MaxItems, devicesOf(c.Tx, c.Account, holder), deviceID)
	return &iam.ListMFADevicesResponse{IsTruncated: truncated, Marker: next, MFADevices: mapped(rows, func(d *model.MFADevice) *iam.MFADevice {
		return &iam.MFADevice{UserName: &name, SerialNumber: &d.ID, EnableDate: &d.Enabled}
	})}, err
}

func getDevice(c *action.Call, in *iam.GetMFADeviceRequest) (*iam.GetMFADeviceResponse, error) {
	d, name, err := heldDevice(c, in.UserName, *in.SerialNumber)
	if err != nil {
		return nil, err
	}
	return &iam.GetMFADeviceResponse{UserName: &name, SerialNumber: &d.ID, EnableDate: &d.Enabled}, nil
}

func tagDevice(c *action.Call, id string, more []wire.Tag, keys []string) error {
	old, err := findDevice(c, id)
	if err != nil {
		return err
	}
	d := *old
	if d.Tags, err = retagged(d.Tags, more, keys); err != nil {
		return err
	}
	return store.MFADevices.Put(c.Tx, &d)
}

// UseCode checks a code of one of the caller's devices, which is used up with it.
func UseCode(c *action.Call, id, code string) error {
	wrong := func(text string) error {
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "MultiFactorAuthentication failed%s", text)
	}
	holder, _, err := holderID(c, nil)
	if err != nil || c.Identity.Session != nil && c.Identity.Session.Role != "" {
		return wrong(": roles have no MFA devices.")
	}
	d := store.MFADevices.Get(c.Tx, id)
	if d == nil || d.Account != c.Account || d.Holder != holder {
		return wrong(", unable to validate MFA code.  Please verify your MFA serial number is valid and associated with this user.")
	}
	err = useCode(c.Tx, d, code)
	if errors.Is(err, errWrongCode) {
		return wrong(" with invalid MFA one time pass code.")
	}
	return err
}

var errWrongCode = errors.New("the code is wrong, or was used")

// useCode uses up a code of a device.
func useCode(tx *store.Tx, d *model.MFADevice, code string) error {
	if err := guessing.begin(d.ID, tx.Now()); err != nil {
		return err
	}
	used, ok := use(d, strings.TrimSpace(code), tx.Now())
	if !ok {
		return errWrongCode
	}
	guessing.right(d.ID)
	return store.MFADevices.Put(tx, used)
}
