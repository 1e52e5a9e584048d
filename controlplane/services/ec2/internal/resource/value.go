package resource

import (
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// CheckOneOf returns an error unless the value is nil or one of the allowed values.
func CheckOneOf(parameter string, value *string, allowed ...string) error {
	if value == nil || slices.Contains(allowed, *value) {
		return nil
	}
	return apierr.New("InvalidParameterValue", "Value (%s) for parameter %s is invalid. Expecting one of: %s.", apierr.Clip(*value), parameter, strings.Join(allowed, ", "))
}

// CheckNotHibernated returns an error if the instance is hibernated, because its guest expects to resume on the same
// machine. Adding a device needs no check: the device is plugged in after the guest resumes.
func CheckNotHibernated(c *action.Call, instance string) error {
	if i := store.Instances.Get(c, instance); i != nil && i.Hibernated() {
		return apierr.New("IncorrectInstanceState",
			"The instance '%s' is hibernated. Start it first, or discard its memory by calling StopInstances with Force.", instance)
	}
	return nil
}

// MissingParameter returns the error for a required parameter that a request lacks.
func MissingParameter(parameter string) error {
	return apierr.New("MissingParameter", "The request must contain the parameter %s", parameter)
}

// The tenancies of instances.
const (
	TenancyDefault   = "default"
	TenancyDedicated = "dedicated"
	TenancyHost      = "host"
)

// Parses turns a function that parses a request into a check for wire.Check.
func Parses[In, Out any](parse func(*In) (Out, error)) func(*In) error {
	return func(in *In) error {
		_, err := parse(in)
		return err
	}
}

// NonZeroTime returns a time for a response, which omits it if it is zero.
func NonZeroTime(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}
