package adminapi

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/tunnels"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// PathEncryption returns Encryption on GET, and takes an EncryptionChange on PUT.
const PathEncryption = "/v1/encryption"

// The states of the tunnels between hosts.
const (
	EncryptionOff        = "off"
	EncryptionTurningOn  = "turning on"
	EncryptionOn         = "on"
	EncryptionRotating   = "replacing keys"
	EncryptionTurningOff = "turning off"
)

// Encryption is the state of the tunnels between hosts.
type Encryption struct {
	State              string
	Settled            bool      // the requested state is reached, and all hosts that are up have confirmed it
	Since              time.Time `json:",omitzero"` // of the last step
	RotateEverySeconds int64     // 0 is never
	Hosts              []HostEncryption
}

// HostEncryption is one host's part. Hosts without an underlay address have no tunnels, and are left out.
type HostEncryption struct {
	ID, Name  string
	Up        bool
	PublicKey string // that it sends with
	Port      int
	Userspace bool   // wireguard-go does the kernel's work
	Problem   string // why it is not in the cluster's state
}

// EncryptionChange changes the settings. A nil field stays as it is.
type EncryptionChange struct {
	Enabled            *bool  `json:"enabled,omitempty"`
	RotateEverySeconds *int64 `json:"rotate_every_seconds,omitempty"`
	Rotate             bool   `json:"rotate,omitempty"`      // replace the keys now
	IgnoreDown         bool   `json:"ignore_down,omitempty"` // do not wait for hosts that are down
}

func encryptionState(s model.TunnelEncryption) string {
	switch plain := slices.Contains(s.Accept, 0); {
	case !s.Enabled && s.Send == 0 && !tunnels.Changing(s):
		return EncryptionOff
	case !s.Enabled:
		return EncryptionTurningOff
	case plain:
		return EncryptionTurningOn
	case tunnels.Changing(s) || s.RotateNow:
		return EncryptionRotating
	}
	return EncryptionOn
}

func encryptionOf(r store.Reader) Encryption {
	s := tunnels.Settings(r)
	out := Encryption{State: encryptionState(s), Since: s.Changed, RotateEverySeconds: int64(s.RotateEvery.Seconds()), Hosts: []HostEncryption{}}
	out.Settled = out.State == EncryptionOn || out.State == EncryptionOff
	obstacles := tunnels.Obstacles(r, s)
	for h := range store.Hosts.List(r) {
		if !h.Underlay.IsValid() {
			continue
		}
		view := HostEncryption{ID: h.ID, Name: h.Name, Up: h.Up, Userspace: h.Encryption.Userspace, Problem: obstacles[h.ID]}
		for _, k := range h.Encryption.Keys {
			if k.Generation == s.Send {
				view.PublicKey, view.Port = k.Public, k.Port
			}
		}
		out.Settled = out.Settled && (view.Problem == "" || !h.Up)
		out.Hosts = append(out.Hosts, view)
	}
	slices.SortFunc(out.Hosts, func(a, b HostEncryption) int { return cmp.Compare(a.Name, b.Name) })
	return out
}

func (a *API) encryption(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	return encryptionOf(v), nil
}

func (a *API) setEncryption(r *http.Request, in EncryptionChange) (any, error) {
	request := tunnels.Request{Enabled: in.Enabled, Rotate: in.Rotate, IgnoreDown: in.IgnoreDown}
	if in.RotateEverySeconds != nil {
		request.RotateEvery = new(time.Duration(min(max(*in.RotateEverySeconds, -1), 1<<32)) * time.Second) // so that it cannot overflow
	}
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetTunnelEncryption", Actor: "operator"}, func(tx *store.Tx) error {
		return tunnels.Configure(tx, request)
	})
	if err != nil {
		return nil, err
	}
	return a.encryption(r)
}
