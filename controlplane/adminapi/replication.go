package adminapi

import (
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// PathReplication answers with a ReplicationView, and takes a ReplicationChange.
const PathReplication = "/v1/replication"

func (a *API) registerReplication(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+PathReplication, answer(a.replication))
	handle("PATCH "+PathReplication, withBody(a.setReplication))
	a.registerReplicaControls(handle)
	a.registerFailover(handle)
}

// ReplicationView has the cluster's settings, and the replicated instances.
type ReplicationView struct {
	Seconds     int                  `json:"interval_seconds"` // of instances without the tag; 0 if they are not replicated
	Automatic   bool                 `json:"automatic"`
	Instances   []replication.Status `json:"instances"`
	FileSystems []replication.Status `json:"file_systems,omitempty"`
	// Unguarded names the hosts with local disks whose guardian does not run. Their instances do not fail over by themselves.
	Unguarded []string         `json:"unguarded,omitempty"`
	Warnings  []FencingWarning `json:"warnings,omitempty"`

	// BandwidthKiB is what each host may send in a second, or 0. Unlimited names the hosts whose release ignores that.
	BandwidthKiB int      `json:"bandwidth_kib,omitempty"`
	Unlimited    []string `json:"unlimited,omitempty"`
}

// ReplicationChange changes the settings that are not empty.
type ReplicationChange struct {
	Every     string `json:"every,omitempty"` // as in the tag
	Automatic *bool  `json:"automatic,omitempty"`
	// BandwidthKiB is as in ReplicationView. 0 removes the limit.
	BandwidthKiB *int `json:"bandwidth_kib,omitempty"`
}

func (a *API) replication(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	s := lifecycle.ReplicationSettings(v)
	out := ReplicationView{Seconds: int(s.Every.Seconds()), Automatic: s.Automatic, Instances: replication.All(v, v.Now())}
	out.FileSystems = replication.FileSystems(v, v.Now())
	if err := a.checkAutomatic(v, out.Instances, out.FileSystems); err != nil {
		return nil, err
	}
	out.Warnings = a.fencingWarnings(v)
	out.BandwidthKiB = s.BandwidthKiB
	for h := range store.Hosts.List(v) {
		if s.Automatic && h.Storage == "" && !h.Guardian {
			out.Unguarded = append(out.Unguarded, h.Name)
		}
		if s.BandwidthKiB > 0 && h.Storage == "" && !slices.Contains(h.Features, model.FeatureResumableReplicas) {
			out.Unlimited = append(out.Unlimited, h.Name)
		}
	}
	return out, nil
}

func (a *API) setReplication(r *http.Request, in ReplicationChange) (any, error) {
	err := a.DB.Update(r.Context(), store.Meta{Action: "SetReplication", Actor: "operator"}, func(tx *store.Tx) (err error) {
		if !tx.Knows(schema.Replication) {
			return store.ErrUpgrading
		}
		if in.BandwidthKiB != nil {
			if err := replication.LimitBandwidth(tx, *in.BandwidthKiB); err != nil {
				return err
			}
		}

		s := lifecycle.ReplicationSettings(tx)
		if in.Automatic != nil {
			s.Automatic = *in.Automatic
		}
		if in.Every != "" {
			if s.Every, err = lifecycle.ParseReplicaInterval(in.Every); err != nil {
				return apierr.New("InvalidParameterValue", "the interval %q must be off, or from 1m to 24h, such as 5m", apierr.Clip(in.Every))
			}
		}
		return store.ReplicationSettings.Put(tx, &s)
	})
	if err != nil {
		return nil, err
	}
	return a.replication(r)
}
