package dispatch

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestTermsOfCPUCredits(t *testing.T) {
	for _, test := range []struct {
		instanceType, mode, setting string
		want                        *agentpb.CPUCredits
	}{
		{"m5.large", "", model.CreditsEnforce, nil},
		{"t2.medium", "standard", "", &agentpb.CPUCredits{PerHour: 24, AtLaunch: 60}},
		{"t2.medium", "unlimited", model.CreditsEnforce, &agentpb.CPUCredits{PerHour: 24, Unlimited: true}},
		{"t4g.nano", "standard", model.CreditsEnforce, &agentpb.CPUCredits{PerHour: 6, Enforced: true}},
		{"own.nano", "standard", model.CreditsCount, &agentpb.CPUCredits{PerHour: 24}},
	} {
		db := store.NewMemory()
		if test.setting != "" {
			require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
				return store.CloudSettings.Put(tx, &model.CloudSetting{Name: model.OptionCPUCredits.Name, Value: test.setting})
			}))
		}

		a := assigner{r: db.Stale()}
		got := a.cpuCredits(&model.Boot{VCPUs: 2}, &model.Instance{Type: test.instanceType, CreditSpec: test.mode})
		if !proto.Equal(got, test.want) {
			t.Errorf("%s, %s, %s: got %v, want %v", test.instanceType, test.mode, test.setting, got, test.want)
		}
	}
}
