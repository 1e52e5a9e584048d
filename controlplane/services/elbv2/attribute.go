package elbv2

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// attribute is a named setting of a load balancer, a listener or a target group.
type attribute struct {
	fallback string
	valid    func(string) bool
	// problem follows an invalid value in the error message.
	problem string
	// setting says that the value is stored in the row's Settings, because releases before schema 9 would ignore it.
	setting bool
}

// setting marks an attribute that needs schema 9.
func setting(a attribute) attribute {
	a.setting = true
	return a
}

func flag(fallback string) attribute { return choice(fallback, "true", "false") }

func choice(fallback string, allowed ...string) attribute {
	valid := func(v string) bool { return slices.Contains(allowed, v) }
	return attribute{fallback: fallback, valid: valid, problem: "must be " + strings.Join(allowed, " or ")}
}

func number(fallback string, least, most int, more ...int) attribute {
	valid := func(v string) bool {
		n, err := strconv.Atoi(v)
		return err == nil && ((n >= least && n <= most) || slices.Contains(more, n))
	}
	return attribute{fallback: fallback, valid: valid, problem: fmt.Sprintf("must be a number from %d to %d", least, most)}
}

// orOff also accepts the value off.
func orOff(a attribute) attribute {
	return attribute{fallback: a.fallback, valid: func(v string) bool { return a.valid(v) || v == "off" }, problem: a.problem + ", or off"}
}

// fixed accepts only one value, because Mica lacks the feature that another value would turn on.
func fixed(value string) attribute {
	valid := func(v string) bool { return v == value }
	return attribute{fallback: value, valid: valid, problem: "is not supported: the only supported value is '" + value + "'"}
}

var printable = regexp.MustCompile(`^[ -~]*$`)

func words(fallback string) attribute {
	return attribute{fallback: fallback, valid: func(v string) bool { return len(v) <= 1024 && printable.MatchString(v) }, problem: "is not valid"}
}

const (
	attrProtection = "deletion_protection.enabled"
	attrCrossZone  = "load_balancing.cross_zone.enabled"
	// attrPrivateLink stores a setting of SetSecurityGroups, which the actions on attributes neither show nor accept.
	attrPrivateLink = model.AttributePrivateLinkRules
)

// balancerAttributes are the attributes of each type of load balancer.
var balancerAttributes = map[string]map[string]attribute{
	model.BalancerApplication: {
		attrProtection: flag("false"), attrCrossZone: fixed("true"),
		"access_logs.s3.enabled": flag("false"), "access_logs.s3.bucket": words(""), "access_logs.s3.prefix": words(""),
		"connection_logs.s3.enabled": setting(flag("false")), "connection_logs.s3.bucket": words(""), "connection_logs.s3.prefix": words(""),
		"health_check_logs.s3.enabled": setting(flag("false")),
		"health_check_logs.s3.bucket":  setting(words("")), "health_check_logs.s3.prefix": setting(words("")),
		"idle_timeout.timeout_seconds": number("60", 1, 4000), "client_keep_alive.seconds": number("3600", 60, 604800),
		"routing.http2.enabled": flag("true"), "routing.http.drop_invalid_header_fields.enabled": flag("false"),
		"routing.http.desync_mitigation_mode":       choice("defensive", "monitor", "defensive", "strictest"),
		"routing.http.preserve_host_header.enabled": flag("false"), "routing.http.xff_client_port.enabled": flag("false"),
		"routing.http.xff_header_processing.mode":                  choice("append", "append", "preserve", "remove"),
		"routing.http.x_amzn_tls_version_and_cipher_suite.enabled": flag("false"),
		"waf.fail_open.enabled":                                    setting(flag("false")),
		"zonal_shift.config.enabled":                               setting(flag("false")), attrDenyInternet6: setting(flag("false")),
	},
	model.BalancerNetwork: {
		attrProtection: flag("false"), attrCrossZone: flag("false"),
		"access_logs.s3.enabled": setting(flag("false")), "access_logs.s3.bucket": words(""), "access_logs.s3.prefix": words(""),
		"dns_record.client_routing_policy": setting(choice("any_availability_zone",
			"any_availability_zone", "partial_availability_zone_affinity", "availability_zone_affinity")),
		"zonal_shift.config.enabled": setting(flag("false")), attrDenyInternet6: setting(flag("false")),
		"secondary_ips.auto_assigned.per_subnet": fixed("0"),
	},
}

// httpListener has the attributes of HTTP and HTTPS listeners. A node sends no Server header of its own in either case.
var httpListener = func() map[string]attribute {
	out := map[string]attribute{"routing.http.response.server.enabled": flag("true")}
	for _, header := range []string{
		"strict_transport_security", "content_security_policy", "x_content_type_options", "x_frame_options", "access_control_allow_origin",
		"access_control_allow_methods", "access_control_allow_headers", "access_control_allow_credentials", "access_control_expose_headers", "access_control_max_age",
	} {
		out["routing.http.response."+header+".header_value"] = words("")
	}
	return out
}()

const (
	attrSticky       = "stickiness.enabled"
	attrStickyType   = "stickiness.type"
	attrStickyTime   = "stickiness.lb_cookie.duration_seconds"
	attrStickyCookie = "stickiness.app_cookie.cookie_name"
	attrAlgorithm    = "load_balancing.algorithm.type"
	attrSlowStart    = "slow_start.duration_seconds"
	attrMitigation   = "load_balancing.algorithm.anomaly_mitigation"
	attrTermination  = "target_health_state.unhealthy.connection_termination.enabled"
	attrDraining     = "target_health_state.unhealthy.draining_interval_seconds"
)

// everyGroup has the attributes of target groups of all protocols.
var everyGroup = map[string]attribute{
	model.AttributeDelay:                number(strconv.Itoa(model.GroupDelay), 0, 3600),
	attrSticky:                          flag("false"),
	"load_balancing.cross_zone.enabled": choice("use_load_balancer_configuration", "true", "false", "use_load_balancer_configuration"),
	"target_group_health.dns_failover.minimum_healthy_targets.count":                 setting(orOff(number("1", 1, 1000))),
	"target_group_health.dns_failover.minimum_healthy_targets.percentage":            setting(orOff(number("off", 1, 100))),
	"target_group_health.unhealthy_state_routing.minimum_healthy_targets.count":      number("1", 1, 1000),
	"target_group_health.unhealthy_state_routing.minimum_healthy_targets.percentage": orOff(number("off", 1, 100)),
}

var httpGroup = with(everyGroup, map[string]attribute{
	attrStickyType: choice("lb_cookie", "lb_cookie", "app_cookie"), attrStickyTime: number("86400", 1, 604800),
	attrStickyCookie: words(""), "stickiness.app_cookie.duration_seconds": number("86400", 1, 604800),
	attrAlgorithm: choice("round_robin", "round_robin", "least_outstanding_requests", "weighted_random"),
	attrSlowStart: number("0", 30, 900, 0), attrMitigation: setting(choice("off", "on", "off")),
})

var flowGroup = with(everyGroup, map[string]attribute{
	attrStickyType: fixed("source_ip"), "deregistration_delay.connection_termination.enabled": flag("false"),
	"proxy_protocol_v2.enabled": flag("false"), attrTermination: setting(flag("true")), attrDraining: setting(number("0", 0, 360000)),
	attrClientAddress: flag("false"), // a new group gets defaultClientAddress
})

// checkGroupAttributes refuses attributes that contradict each other.
func checkGroupAttributes(all map[string]string) error {
	switch {
	case all[attrSticky] == "true" && all[attrStickyType] == "app_cookie" && all[attrStickyCookie] == "":
		return invalid("A cookie name must be specified for application-based stickiness")
	case all[attrMitigation] == "on" && all[attrAlgorithm] != "weighted_random":
		return invalid("Anomaly mitigation requires the load balancing algorithm 'weighted_random'")
	}
	return nil
}

func with(a, b map[string]attribute) map[string]attribute {
	out := maps.Clone(a)
	maps.Copy(out, b)
	return out
}

func groupAttributes(g *model.TargetGroup) map[string]attribute {
	if isHTTP(g.Protocol) {
		return httpGroup
	}
	return flowGroup
}

// keyValue is the form of the API's three attribute types.
type keyValue = struct {
	Key   *string `xml:"Key"`
	Value *string `xml:"Value"`
}

// setAttributes returns a copy of have with a request's changes. A default value is not stored. Terraform looks for the
// words "not recognized", and then tries again without that attribute.
func setAttributes[A ~keyValue](known map[string]attribute, what string, have map[string]string, changes []*A) (map[string]string, error) {
	out := model.Tags(have).Clone()
	for _, change := range changes {
		key, value := ptr.Val(keyValue(*change).Key), ptr.Val(keyValue(*change).Value)
		a, ok := known[key]
		if !ok {
			return nil, invalid("%s attribute key '%s' is not recognized", what, apierr.Clip(key))
		}
		if !a.valid(value) {
			return nil, invalid("%s attribute value '%s' of '%s' %s", what, apierr.Clip(value), key, a.problem)
		}
		delete(out, key)
		if value != a.fallback {
			out[key] = value
		}
	}
	return out, nil
}

// splitAttributes divides the result of setAttributes into a row's Attributes and Settings. New settings need upgraded servers,
// and upgraded hosts for the load balancer. A DNS failover threshold that is off needs neither.
func splitAttributes(c *action.Call, balancer string, known map[string]attribute, all, had map[string]string,
) (plain, settings map[string]string, err error) {
	plain, added := map[string]string{}, false
	for key, value := range all {
		if !known[key].setting || (value == "off" && strings.Contains(key, ".dns_failover.")) {
			plain[key] = value
			continue
		}
		if settings == nil {
			settings = map[string]string{}
		}
		settings[key], added = value, added || had[key] != value
	}
	if added {
		err = requireUpgraded(c, balancer)
	}
	return plain, settings, err
}

// toAttributes returns all known attributes in the order of their names, with their stored or default values.
func toAttributes[A ~keyValue](known map[string]attribute, have map[string]string) []*A {
	return kit.Map(slices.Sorted(maps.Keys(known)), func(key string) *A {
		value, ok := have[key]
		if !ok {
			value = known[key].fallback
		}
		return &A{Key: &key, Value: &value}
	})
}
