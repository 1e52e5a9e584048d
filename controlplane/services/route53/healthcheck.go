package route53

import (
	"cmp"
	"net/http"
	"net/netip"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/compute/healthcheck"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerChecks(r *kit.Registry) {
	wire.Handle(r, writes("CreateHealthCheck", kindCheck), a.createCheck)
	wire.Handle(r, reads("GetHealthCheck", kindCheck), getCheck)
	wire.Handle(r, reads("ListHealthChecks", kindCheck), listChecks)
	wire.Handle(r, reads("GetHealthCheckCount", kindCheck), countChecks)
	wire.Handle(r, writes("UpdateHealthCheck", kindCheck), updateCheck)
	wire.Handle(r, writes("DeleteHealthCheck", kindCheck), deleteCheck)
	wire.Handle(r, reads("GetHealthCheckStatus", kindCheck), a.getStatus)
	wire.Handle(r, reads("GetHealthCheckLastFailureReason", kindCheck), a.getLastFailure)
}

// findCheck returns a shallow copy of one of the caller's health checks.
func findCheck(c *action.Call, id string) (*model.DNSHealthCheck, error) {
	h := store.DNSHealthChecks.Get(c, id)
	if h == nil || h.Account != c.Account {
		return nil, notFound("NoSuchHealthCheck", "A health check with id %s does not exist.", apierr.Clip(id))
	}
	return new(*h), nil
}

func hasEndpoint(h *model.DNSHealthCheck) bool {
	return h.Type != model.CheckCalculated && h.Type != model.CheckAlarm
}

func usesTLS(h *model.DNSHealthCheck) bool {
	return h.Type == model.CheckHTTPS || h.Type == model.CheckHTTPSMatch
}

func toCheck(h *model.DNSHealthCheck) *route53.HealthCheck {
	config := &route53.HealthCheckConfig{Type: &h.Type, Inverted: &h.Inverted, Disabled: &h.Disabled}
	switch h.Type {
	case model.CheckCalculated:
		config.HealthThreshold, config.ChildHealthChecks = new(int64(h.HealthThreshold)), append([]string{}, h.Children...)
	case model.CheckAlarm:
		config.AlarmIdentifier = &route53.AlarmIdentifier{Name: &h.Alarm, Region: &h.AlarmRegion}
		config.InsufficientDataHealthStatus = &h.InsufficientData
	default:
		if h.Address.IsValid() {
			config.IPAddress = new(h.Address.String())
		}
		config.FullyQualifiedDomainName, config.Port = ptr.NonZero(h.Host), new(int64(h.Port))
		config.ResourcePath, config.SearchString = ptr.NonZero(h.Path), ptr.NonZero(h.Search)
		config.RequestInterval, config.FailureThreshold = new(int64(h.IntervalSeconds)), new(int64(h.FailureThreshold))
		config.MeasureLatency, config.EnableSNI, config.Regions = &h.MeasureLatency, &h.SNI, h.Regions
	}
	return &route53.HealthCheck{Id: &h.ID, CallerReference: &h.CallerReference, HealthCheckVersion: &h.Version, HealthCheckConfig: config}
}

// setAddress sets or removes the address of a check. A nil text changes nothing.
func setAddress(h *model.DNSHealthCheck, text *string) error {
	if text == nil {
		return nil
	}
	address, err := netip.ParseAddr(*text)
	if *text != "" && (err != nil || address.Zone() != "" || address.Is4In6() || address.IsUnspecified() || address.IsMulticast()) {
		return invalid("The IPAddress %q is not the IPv4 or IPv6 address of an endpoint.", *text)
	}
	h.Address = address
	return nil
}

func setNumber(to *int, from *int64) { *to = int(ptr.Or(from, int64(*to))) }

// fromConfig returns a check with Route 53's defaults for its type.
func fromConfig(in *route53.HealthCheckConfig) (*model.DNSHealthCheck, error) {
	watched := ptr.Val(in.AlarmIdentifier)
	h := &model.DNSHealthCheck{
		Type: *in.Type, Inverted: ptr.Val(in.Inverted), Disabled: ptr.Val(in.Disabled),
		Host: ptr.Val(in.FullyQualifiedDomainName), Path: ptr.Val(in.ResourcePath), Search: ptr.Val(in.SearchString),
		MeasureLatency: ptr.Val(in.MeasureLatency), Regions: in.Regions, Children: in.ChildHealthChecks,
		Alarm: ptr.Val(watched.Name), AlarmRegion: ptr.Val(watched.Region), InsufficientData: ptr.Val(in.InsufficientDataHealthStatus),
	}
	switch h.Type {
	case model.CheckCalculated:
		h.HealthThreshold = len(h.Children)
	case model.CheckAlarm:
		h.InsufficientData = cmp.Or(h.InsufficientData, "LastKnownStatus")
	case model.CheckHTTP, model.CheckHTTPMatch:
		h.Port = 80
	case model.CheckHTTPS, model.CheckHTTPSMatch:
		h.Port = 443
	}
	if hasEndpoint(h) {
		h.IntervalSeconds, h.FailureThreshold = 30, 3
	}
	h.SNI = ptr.Or(in.EnableSNI, usesTLS(h))
	setNumber(&h.Port, in.Port)
	setNumber(&h.IntervalSeconds, in.RequestInterval)
	setNumber(&h.FailureThreshold, in.FailureThreshold)
	setNumber(&h.HealthThreshold, in.HealthThreshold)
	return h, setAddress(h, in.IPAddress)
}

var (
	hostForm = lazy.Regexp(`^(?i:[a-z0-9_-]{1,63}(\.[a-z0-9_-]{1,63})*)$`)
	pathForm = regexp.MustCompile(`^[!-~]*$`)
)

// checkMembers returns an error if a check has a member that does not belong to its type, or lacks one that the type needs.
func checkMembers(h *model.DNSHealthCheck) error {
	endpoint, matches := hasEndpoint(h), h.Type == model.CheckHTTPMatch || h.Type == model.CheckHTTPSMatch
	calculated, watches := h.Type == model.CheckCalculated, h.Type == model.CheckAlarm
	for _, m := range []struct {
		name                     string
		given, allowed, required bool
	}{
		{"IPAddress or FullyQualifiedDomainName", h.Address.IsValid() || h.Host != "", endpoint, endpoint},
		{"Port", h.Port != 0, endpoint, endpoint},
		{"ResourcePath", h.Path != "", endpoint && h.Type != model.CheckTCP, false},
		{"SearchString", h.Search != "", matches, matches},
		{"EnableSNI", h.SNI, usesTLS(h), false},
		{"RequestInterval", h.IntervalSeconds != 0, endpoint, false},
		{"FailureThreshold", h.FailureThreshold != 0, endpoint, false},
		{"MeasureLatency", h.MeasureLatency, endpoint, false},
		{"Regions", len(h.Regions) > 0, endpoint, false},
		{"ChildHealthChecks", len(h.Children) > 0, calculated, false},
		{"HealthThreshold", h.HealthThreshold != 0, calculated, false},
		{"AlarmIdentifier", h.Alarm != "", watches, watches},
		{"InsufficientDataHealthStatus", h.InsufficientData != "", watches, false},
	} {
		if m.given && !m.allowed {
			return invalid("Invalid parameter: a health check of type %s cannot have %s.", h.Type, m.name)
		}
		if !m.given && m.required {
			return invalid("Invalid parameter: a health check of type %s must have %s.", h.Type, m.name)
		}
	}
	return nil
}

// validateCheck also removes the final dot of the check's host name.
func validateCheck(c *action.Call, h *model.DNSHealthCheck) error {
	h.Host = strings.TrimSuffix(h.Host, ".")
	if err := checkMembers(h); err != nil {
		return err
	}
	switch {
	case h.Host != "" && !hostForm.MatchString(h.Host):
		return invalid("Invalid fully qualified domain name: %q is not a host name.", h.Host)
	case !pathForm.MatchString(h.Path):
		return invalid("The ResourcePath may contain only printable ASCII characters without spaces. Percent-encode other characters.")
	case hasEndpoint(h) && h.IntervalSeconds != 10 && h.IntervalSeconds != 30:
		return invalid("The RequestInterval must be 10 or 30 seconds.")
	}
	for i, id := range h.Children {
		child, err := findCheck(c, id)
		if err != nil || child.Type == model.CheckCalculated || slices.Contains(h.Children[:i], id) {
			return invalid("The child health check %s does not exist, is calculated itself, or is listed twice.", id)
		}
	}
	return nil
}

func checkAlarm(c *action.Call, h *model.DNSHealthCheck) error {
	if h.Type == model.CheckAlarm && alarm.Get(c, model.Owned{Account: c.Account, Region: h.AlarmRegion}, h.Alarm) == nil {
		return invalid("The CloudWatch alarm %q does not exist in the region %s.", h.Alarm, h.AlarmRegion)
	}
	return nil
}

func (a *API) createCheck(c *action.Call, in *route53.CreateHealthCheckRequest) (*route53.CreateHealthCheckResponse, error) {
	h, err := fromConfig(in.HealthCheckConfig)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(validateCheck(c, h), checkAlarm(c, h)); err != nil {
		return nil, err
	}
	if first := store.DNSHealthChecksByReference.First(c, store.Key(c.Account, *in.CallerReference)); first != nil {
		if !reflect.DeepEqual(toCheck(first).HealthCheckConfig, toCheck(h).HealthCheckConfig) {
			return nil, apierr.WithStatus(http.StatusConflict, "HealthCheckAlreadyExists",
				"A different health check has already been created with the specified caller reference.")
		}
		return &route53.CreateHealthCheckResponse{HealthCheck: toCheck(first), Location: location(kindCheck, first.ID)}, nil
	}
	if err := a.checkQuota(c, quotaChecks, store.DNSHealthChecksByAccount.Count(c, c.Account)+1); err != nil {
		return nil, err
	}
	h.ID, h.Account, h.CallerReference, h.Version, h.Created = ids.UUID(), c.Account, *in.CallerReference, 1, c.Now()
	c.Made = h.ID
	return &route53.CreateHealthCheckResponse{HealthCheck: toCheck(h), Location: location(kindCheck, h.ID)}, store.DNSHealthChecks.Put(c.Tx, h)
}

func getCheck(c *action.Call, in *route53.GetHealthCheckRequest) (*route53.GetHealthCheckResponse, error) {
	h, err := findCheck(c, *in.HealthCheckId)
	if err != nil {
		return nil, err
	}
	return &route53.GetHealthCheckResponse{HealthCheck: toCheck(h)}, nil
}

func listChecks(c *action.Call, in *route53.ListHealthChecksRequest) (*route53.ListHealthChecksResponse, error) {
	p, err := takePage(in.MaxItems, pageSizes{100, 1000}, store.DNSHealthChecksByAccount.From(c, c.Account, ptr.Val(in.Marker)), nil)
	return &route53.ListHealthChecksResponse{
		HealthChecks: kit.Map(p.rows, toCheck), Marker: in.Marker, IsTruncated: p.truncated(), MaxItems: &p.size,
		NextMarker: p.marker(func(h *model.DNSHealthCheck) string { return h.ID }),
	}, err
}

func countChecks(c *action.Call, _ *route53.GetHealthCheckCountRequest) (*route53.GetHealthCheckCountResponse, error) {
	return &route53.GetHealthCheckCountResponse{HealthCheckCount: new(int64(store.DNSHealthChecksByAccount.Count(c, c.Account)))}, nil
}

func updateCheck(c *action.Call, in *route53.UpdateHealthCheckRequest) (*route53.UpdateHealthCheckResponse, error) {
	h, err := findCheck(c, *in.HealthCheckId)
	if err != nil {
		return nil, err
	}
	if version := ptr.Or(in.HealthCheckVersion, h.Version); version != h.Version {
		return nil, apierr.WithStatus(http.StatusConflict, "HealthCheckVersionMismatch",
			"The health check has version %d, not %d. Read it again, and repeat the update.", h.Version, version)
	}
	h.Version++
	ptr.Assign(&h.Host, in.FullyQualifiedDomainName)
	ptr.Assign(&h.Path, in.ResourcePath)
	ptr.Assign(&h.Search, in.SearchString)
	ptr.Assign(&h.Inverted, in.Inverted)
	ptr.Assign(&h.Disabled, in.Disabled)
	ptr.Assign(&h.SNI, in.EnableSNI)
	ptr.Assign(&h.InsufficientData, in.InsufficientDataHealthStatus)
	setNumber(&h.Port, in.Port)
	setNumber(&h.FailureThreshold, in.FailureThreshold)
	setNumber(&h.HealthThreshold, in.HealthThreshold)
	if in.ChildHealthChecks != nil {
		h.Children = in.ChildHealthChecks
	}
	if in.Regions != nil {
		h.Regions = in.Regions
	}
	if watched := in.AlarmIdentifier; watched != nil {
		h.Alarm, h.AlarmRegion = *watched.Name, *watched.Region
		err = checkAlarm(c, h)
	}
	resetElements(h, in.ResetElements)
	if err := cmp.Or(err, setAddress(h, in.IPAddress), validateCheck(c, h)); err != nil {
		return nil, err
	}
	return &route53.UpdateHealthCheckResponse{HealthCheck: toCheck(h)}, store.DNSHealthChecks.Put(c.Tx, h)
}

func resetElements(h *model.DNSHealthCheck, names []string) {
	for _, name := range names {
		switch name {
		case "FullyQualifiedDomainName":
			h.Host = ""
		case "Regions":
			h.Regions = nil
		case "ResourcePath":
			h.Path = ""
		case "ChildHealthChecks":
			h.Children = nil
		}
	}
}

// deleteCheck also deletes a check that record sets use, as Route 53 does. They then count as healthy.
func deleteCheck(c *action.Call, in *route53.DeleteHealthCheckRequest) (*route53.DeleteHealthCheckResponse, error) {
	h, err := findCheck(c, *in.HealthCheckId)
	if err != nil {
		return nil, err
	}
	if parent := store.DNSHealthChecksByChild.First(c, h.ID); parent != nil {
		return nil, apierr.New("HealthCheckInUse", "The health check %s is still referenced from parent health check %s.", h.ID, parent.ID)
	}
	if store.DNSHealth.Get(c, h.ID) != nil {
		if err := store.DNSHealth.Delete(c.Tx, h.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.DNSHealthChecks.Delete(c.Tx, h.ID)
}

// observe returns the report that pick chooses from a check's result. The list is empty if there is no such report yet.
func (a *API) observe(c *action.Call, id string, pick func(model.DNSHealth) (string, time.Time)) ([]*route53.HealthCheckObservation, error) {
	h, err := findCheck(c, id)
	if err != nil {
		return nil, err
	}
	out := []*route53.HealthCheckObservation{}
	if text, at := pick(healthcheck.Status(c, h, c.Now())); text != "" {
		out = append(out, &route53.HealthCheckObservation{Region: &a.regions[0], StatusReport: &route53.StatusReport{Status: &text, CheckedTime: &at}})
	}
	return out, nil
}

func (a *API) getStatus(c *action.Call, in *route53.GetHealthCheckStatusRequest) (*route53.GetHealthCheckStatusResponse, error) {
	all, err := a.observe(c, *in.HealthCheckId, func(h model.DNSHealth) (string, time.Time) { return h.Report, h.Checked })
	return &route53.GetHealthCheckStatusResponse{HealthCheckObservations: all}, err
}

func (a *API) getLastFailure(
	c *action.Call, in *route53.GetHealthCheckLastFailureReasonRequest,
) (*route53.GetHealthCheckLastFailureReasonResponse, error) {
	all, err := a.observe(c, *in.HealthCheckId, func(h model.DNSHealth) (string, time.Time) { return h.Failure, h.Failed })
	return &route53.GetHealthCheckLastFailureReasonResponse{HealthCheckObservations: all}, err
}
