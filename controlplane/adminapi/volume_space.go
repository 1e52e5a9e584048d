package adminapi

import (
	"context"
	"maps"
	"net/http"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// PathVolumeSizes answers with the bytes that volumes take on their hosts, by ID. It measures those in the parameters
// "volume", or else all. A volume whose host does not answer is left out.
const PathVolumeSizes = "/v1/volume-sizes"

// measureLimit is how long a list of volumes waits for the hosts.
const measureLimit = 5 * time.Second

// Trimmed is the result of trimming a volume. A size that could not be measured is nil.
type Trimmed struct {
	Volume      string `json:"volume"`
	BytesBefore *int64 `json:"bytes_before,omitempty"`
	BytesAfter  *int64 `json:"bytes_after,omitempty"`
}

func (a *API) volumeSizes(r *http.Request) (any, error) {
	view, err := a.read(r)
	if err != nil {
		return nil, err
	}

	byHost := map[string][]string{}
	add := func(v *model.Volume) {
		if v != nil && v.Host != "" {
			byHost[v.Host] = append(byHost[v.Host], v.ID)
		}
	}
	chosen := r.URL.Query()["volume"]
	for _, id := range chosen {
		add(store.Volumes.Get(view, id))
	}
	if len(chosen) == 0 {
		for v := range store.Volumes.List(view) {
			add(v)
		}
	}

	var mu sync.Mutex
	var wg sync.WaitGroup
	all := map[string]int64{}
	for host, volumes := range byHost {
		wg.Go(func() {
			sizes := a.measureVolumes(r.Context(), host, volumes...)
			mu.Lock()
			defer mu.Unlock()
			maps.Copy(all, sizes)
		})
	}
	wg.Wait()
	return all, nil
}

// measureVolumes returns the sizes that a host reports in time. A host of an earlier release reports none.
func (a *API) measureVolumes(ctx context.Context, host string, volumes ...string) map[string]int64 {
	ctx, cancel := context.WithTimeout(ctx, measureLimit)
	defer cancel()

	request := &agentpb.Command_MeasureVolumes{MeasureVolumes: &agentpb.MeasureVolumes{VolumeIds: volumes}}
	reply, err := a.Hosts.Command(ctx, host, &agentpb.Command{Kind: request})
	var sizes agentpb.VolumeSizes
	if err != nil || proto.Unmarshal(reply.Data, &sizes) != nil {
		return nil
	}

	// A host speaks only for its own volumes.
	own := map[string]int64{}
	for _, id := range volumes {
		if size, measured := sizes.Bytes[id]; measured {
			own[id] = size
		}
	}
	return own
}

func (a *API) trimVolume(r *http.Request) (any, error) {
	view, err := a.read(r)
	if err != nil {
		return nil, err
	}
	v, err := findVolume(view, r.PathValue("id"))
	if err != nil {
		return nil, err
	}
	b, err := bootToTrim(view, v)
	if err != nil {
		return nil, err
	}

	measure := func() *int64 {
		if size, measured := a.measureVolumes(r.Context(), b.Host, v.ID)[v.ID]; measured {
			return &size
		}
		return nil
	}
	out := Trimmed{Volume: v.ID, BytesBefore: measure()}

	request := &agentpb.Command_TrimVolume{TrimVolume: &agentpb.TrimVolume{VolumeId: v.ID, InstanceId: b.Instance, Epoch: b.Epoch}}
	if _, err := a.Hosts.Command(r.Context(), b.Host, &agentpb.Command{Kind: request}); err != nil {
		return nil, apierr.WithStatus(http.StatusConflict, "IncorrectState", "cannot trim %s: %v", v.ID, err)
	}

	out.BytesAfter = measure()
	return out, nil
}

// bootToTrim returns the guest that knows which blocks of a volume are free.
func bootToTrim(r store.Reader, v *model.Volume) (*model.Boot, error) {
	refuse := func(why string) error {
		return apierr.WithStatus(http.StatusConflict, "IncorrectState", "cannot trim %s: %s", v.ID, why)
	}

	i := store.Instances.Get(r, v.Instance)
	if i == nil {
		return nil, refuse("only a guest knows which blocks are free; attach the volume to a running instance, and mount it")
	}
	if i.Platform == model.PlatformWindows {
		return nil, refuse("its guest runs Windows; run `Optimize-Volume -ReTrim` there")
	}

	b := lifecycle.Boot(r, i)
	if b == nil || b.Phase != model.PhaseRunning {
		return nil, refuse("only a guest knows which blocks are free; start the instance " + i.ID)
	}
	return b, nil
}
