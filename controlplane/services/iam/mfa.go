package iam

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"rsc.io/qr"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/services/iam/internal/proof"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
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
		return nil, mfaDevices.tag(c, *in.SerialNumber, in.RequestTags(), nil)
	})
	wire.Handle(r, writes("UntagMFADevice", "mfa"), func(c *action.Call, in *iam.UntagMFADeviceRequest) (*iam.UntagMFADeviceResult, error) {
		return nil, mfaDevices.tag(c, *in.SerialNumber, nil, in.RemovedTagKeys())
	})
	wire.Handle(r, reads("ListMFADeviceTags", "mfa"), func(c *action.Call, in *iam.ListMFADeviceTagsRequest) (*iam.ListMFADeviceTagsResponse, error) {
		rows, truncated, next, err := mfaDevices.listTags(c, *in.SerialNumber, in.Marker, in.MaxItems)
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

// accountDevices returns the devices of the caller's account.
func accountDevices(c *action.Call) []*model.MFADevice {
	return slices.Collect(store.MFADevices.Prefix(c, serial(c.Account, "/", "")))
}

// devicesOf returns the devices of a user or the root.
func devicesOf(r store.Reader, account, holder string) []*model.MFADevice {
	return slices.Collect(store.MFADevicesByHolder.All(r, store.Key(account, holder)))
}

// freshDevice is a seed with its QR code, generated before the transaction.
type freshDevice struct{ seed, text, picture []byte }

func prepareDevice(ctx context.Context, in *iam.CreateVirtualMFADeviceRequest) (any, error) {
	out := &freshDevice{seed: make([]byte, 40)}
	_, _ = rand.Read(out.seed) // it never fails: it ends the program instead
	out.text = []byte(base32.StdEncoding.EncodeToString(out.seed))
	account := action.Of(ctx).Account
	code, err := qr.Encode("otpauth://totp/"+url.PathEscape("Mica:"+ptr.Val(in.VirtualMFADeviceName)+"@"+account)+"?secret="+string(out.text)+"&issuer=Mica", qr.M)
	if err != nil {
		return nil, invalid("The MFA device name is too long.")
	}
	out.picture = code.PNG()
	return out, nil
}

func createDevice(c *action.Call, in *iam.CreateVirtualMFADeviceRequest) (*iam.CreateVirtualMFADeviceResponse, error) {
	path, tags, err := checkNew("virtualMFADeviceName", *in.VirtualMFADeviceName, in.Path, in.RequestTags())
	if err != nil {
		return nil, err
	}
	fresh := c.Prepared.(*freshDevice)
	d := &model.MFADevice{ID: serial(c.Account, path, *in.VirtualMFADeviceName), Account: c.Account, Name: *in.VirtualMFADeviceName, Path: path, Seed: fresh.seed, Created: c.Now(), Tags: tags}
	if store.MFADevices.Get(c.Tx, d.ID) != nil {
		return nil, exists("MFADevice entity at the same path and name already exists.")
	}
	if err := limit("MFADevicesPerAccount", len(accountDevices(c)), maxUsers); err != nil {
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
	return nil, store.MFADevices.Delete(c.Tx, d.ID)
}

func deviceID(d *model.MFADevice) string { return d.ID }

func listVirtualDevices(c *action.Call, in *iam.ListVirtualMFADevicesRequest) (*iam.ListVirtualMFADevicesResponse, error) {
	status := ptr.Val(in.AssignmentStatus)
	all := slices.DeleteFunc(accountDevices(c), func(d *model.MFADevice) bool {
		return (status == "Assigned" && d.Holder == "") || (status == "Unassigned" && d.Holder != "")
	})
	rows, truncated, next, err := page(c, "ListVirtualMFADevices", in.Marker, in.MaxItems, all, deviceID)
	shown := kit.Map(rows, func(d *model.MFADevice) *iam.VirtualMFADevice {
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
	})
	return &iam.ListVirtualMFADevicesResponse{VirtualMFADevices: shown, IsTruncated: truncated, Marker: next}, err
}

// errCode returns the error for a code that is wrong or was already used.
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
	enabled, ok := proof.Synchronise(d, *in.AuthenticationCode1, *in.AuthenticationCode2, c.Now())
	if !ok {
		return nil, errCode()
	}
	enabled.Holder, enabled.Enabled = holder, c.Now()
	return nil, store.MFADevices.Put(c.Tx, enabled)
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
	return nil, store.MFADevices.Put(c.Tx, &d)
}

func resyncDevice(c *action.Call, in *iam.ResyncMFADeviceRequest) (*iam.ResyncMFADeviceResult, error) {
	old, _, err := heldDevice(c, in.UserName, *in.SerialNumber)
	if err != nil {
		return nil, err
	}
	if err := guessing.Begin(old.ID, c.Now()); err != nil {
		return nil, err
	}
	d, ok := proof.Synchronise(old, *in.AuthenticationCode1, *in.AuthenticationCode2, c.Now())
	if !ok {
		return nil, errCode()
	}
	guessing.Right(old.ID)
	return nil, store.MFADevices.Put(c.Tx, d)
}

func listDevices(c *action.Call, in *iam.ListMFADevicesRequest) (*iam.ListMFADevicesResponse, error) {
	holder, name, err := holderID(c, in.UserName)
	if err != nil {
		return nil, err
	}
	rows, truncated, next, err := page(c, "ListMFADevices"+holder, in.Marker, in.MaxItems, devicesOf(c.Tx, c.Account, holder), deviceID)
	return &iam.ListMFADevicesResponse{IsTruncated: truncated, Marker: next, MFADevices: kit.Map(rows, func(d *model.MFADevice) *iam.MFADevice {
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

// UseCode checks and consumes a code from one of the caller's devices.
func UseCode(c *action.Call, id, code string) error {
	wrong := func(text string) error {
		return apierr.WithStatus(http.StatusForbidden, "AccessDenied", "MultiFactorAuthentication failed%s", text)
	}
	holder, _, err := holderID(c, nil)
	if err != nil || (c.Identity.Session != nil && c.Identity.Session.Role != "") {
		return wrong(": roles have no MFA devices.")
	}
	d := store.MFADevices.Get(c.Tx, id)
	if d == nil || d.Account != c.Account || d.Holder != holder {
		return wrong(", unable to validate MFA code.  Please verify your MFA serial number is valid and associated with this user.")
	}
	err = useCode(c.Tx, []*model.MFADevice{d}, strings.TrimSpace(code))
	if errors.Is(err, errWrongCode) {
		return wrong(" with invalid MFA one time pass code.")
	}
	return err
}

var errWrongCode = errors.New("the MFA code is incorrect or was already used")

// useCode consumes a code from any of the given devices. Without devices, no code is needed.
func useCode(tx *store.Tx, held []*model.MFADevice, code string) error {
	if len(held) == 0 {
		return nil
	}
	if err := guessing.Begin(held[0].ID, tx.Now()); err != nil {
		return err
	}
	for _, d := range held {
		if used, ok := proof.UseCode(d, code, tx.Now()); ok {
			guessing.Right(held[0].ID)
			return store.MFADevices.Put(tx, used)
		}
	}
	return errWrongCode
}
