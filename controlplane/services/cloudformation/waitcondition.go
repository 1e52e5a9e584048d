package cloudformation

import (
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// waitHandle is only a URL. Its row collects the signals, because they can arrive before the wait condition exists.
var waitHandle = &provider.Provider{
	Type:   stacksignal.HandleType,
	Create: provider.Op{Func: func(r *provider.Resource, _ value.Map) { r.ID = stacksignal.NewURL(r.Stack.Account, r.Stack.Region) }},
}

// waitCondition has no Settings, because AWS does not update wait conditions either.
var waitCondition = &provider.Provider{
	Type:   "AWS::CloudFormation::WaitCondition",
	Create: provider.Op{Uses: []string{"Handle", "Timeout", "Count"}},
	Ready: func(r *provider.Resource, found value.Map) {
		if r.Notes["data"] == "" {
			awaitCondition(r)
		}
		found["Data"] = r.Notes["data"]
	},
}

// awaitCondition waits for the signals, and notes their data.
func awaitCondition(r *provider.Resource) {
	if r.Props.Has("Handle") {
		r.Row = new(*r.Row)
		for _, signal := range signalsOfHandle(r) {
			if !hasSignal(r.Row, signal.ID) {
				r.Row.Signals = append(slices.Clip(r.Row.Signals), signal)
			}
		}
	}

	count, longest := r.Props.Int("Count", 1), int(provider.MaxSignalWait.Seconds())
	switch seconds, err := strconv.Atoi(r.Props.Text("Timeout")); {
	case r.Definition.CreationPolicy.Has("ResourceSignal"):
		r.AwaitCreationPolicy()
	case !r.Props.Has("Handle"):
		r.Fail("A wait condition needs either Handle and Timeout, or a CreationPolicy with ResourceSignal.")
	case err != nil || seconds < 1 || seconds > longest:
		r.Fail("Timeout must be a number of seconds from 1 to %d.", longest)
	case count < 0 || count > maxSignals:
		r.Fail("Count must be from 0 to %d.", maxSignals)
	default:
		r.AwaitSignals(count, count, time.Duration(seconds)*time.Second)
	}

	data := value.Map{}
	for _, signal := range r.Row.Signals {
		data[signal.ID] = signal.Data
	}
	r.Notes["data"] = value.JSON(data) // an attempt that waits or fails discards it
}

// signalsOfHandle returns what a wait condition's handle has received. The handle can belong to another stack of the account.
func signalsOfHandle(r *provider.Resource) []model.StackSignal {
	for row := range store.StackResourcesByPhysical.All(r.As, nameKey(r.Stack.Owned, r.Props.Text("Handle"))) {
		if row.Type == stacksignal.HandleType {
			return row.Signals
		}
	}
	r.Fail("Handle must be the Ref of an %s in this account and region.", stacksignal.HandleType)
	return nil
}
