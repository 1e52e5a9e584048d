package elbv2

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func invalidAction(format string, args ...any) error {
	return apierr.New("InvalidLoadBalancerAction", format, args...)
}

// actionsOf parses the actions of a listener or a rule. It accepts exactly one, because any others would be
// authentication actions, which are unsupported.
func actionsOf(c *action.Call, b *model.LoadBalancer, in []*elb.Action) ([]model.ListenerAction, error) {
	if len(in) != 1 {
		return nil, invalidAction("You must specify exactly one forward, redirect or fixed-response action, but the request has %d", len(in))
	}
	x, a := in[0], model.ListenerAction{Type: *in[0].Type, Order: int(ptr.Val(in[0].Order))}
	var err error
	switch {
	case a.Type == "forward":
		a.Groups, a.Sticky, err = forward(c, b, x)
	case b.Type == model.BalancerNetwork:
		return nil, invalidAction("Action type '%s' is not supported for network load balancers", a.Type)
	case a.Type == "redirect" && x.RedirectConfig != nil:
		a.Redirect, err = redirect(x.RedirectConfig)
	case a.Type == "fixed-response" && x.FixedResponseConfig != nil:
		a.Fixed, err = fixedResponse(x.FixedResponseConfig)
	case a.Type == "redirect", a.Type == "fixed-response":
		return nil, invalidAction("A configuration must be specified for an action of type '%s'", a.Type)
	default:
		return nil, invalidAction("Action type '%s' is not supported", apierr.Clip(a.Type))
	}
	return []model.ListenerAction{a}, err
}

func forward(c *action.Call, b *model.LoadBalancer, x *elb.Action) (out []model.WeightedGroup, sticky int, err error) {
	f := x.ForwardConfig
	if f == nil || len(f.TargetGroups) == 0 {
		if x.TargetGroupArn == nil {
			return nil, 0, invalidAction("A target group ARN must be specified for an action of type 'forward'")
		}
		f = &elb.ForwardActionConfig{TargetGroups: []*elb.TargetGroupTuple{{TargetGroupArn: x.TargetGroupArn}}, TargetGroupStickinessConfig: ptr.Val(f).TargetGroupStickinessConfig}
	}
	if x.TargetGroupArn != nil && (len(f.TargetGroups) != 1 || ptr.Val(f.TargetGroups[0].TargetGroupArn) != *x.TargetGroupArn) {
		return nil, 0, invalidAction("The target group ARN and the forward configuration specify different target groups")
	}
	most := 5
	if b.Type == model.BalancerNetwork {
		most = 1
	}
	if len(f.TargetGroups) > most {
		return nil, 0, apierr.New("TooManyTargetGroups", "An action on this load balancer can forward to at most %d target groups", most)
	}
	for _, t := range f.TargetGroups {
		g, err := findGroup(c, ptr.Val(t.TargetGroupArn))
		if err != nil {
			return nil, 0, err
		}
		w := model.WeightedGroup{Group: g.ID, Weight: int(ptr.Or(t.Weight, 1))}
		switch other := balancing.BalancerOf(c, g.ID); {
		case w.Weight < 0 || w.Weight > 999:
			return nil, 0, invalid("The weight '%d' of a target group must be between 0 and 999", w.Weight)
		case slices.ContainsFunc(out, func(o model.WeightedGroup) bool { return o.Group == g.ID }):
			return nil, 0, invalidAction("The target group '%s' is specified more than once", g.ID)
		case other != "" && other != b.ID:
			return nil, 0, apierr.New("TargetGroupAssociationLimit", "The following target groups cannot be associated with more than one load balancer: %s", g.ID)
		case isHTTP(g.Protocol) != (b.Type == model.BalancerApplication):
			return nil, 0, apierr.New("IncompatibleProtocols", "The target group '%s' with protocol '%s' is not compatible with %s load balancers", g.ID, g.Protocol, b.Type)
		case g.IPv6 && !b.DualStack:
			return nil, 0, misconfigured("The IPv6 target group '%s' requires a load balancer with the IP address type 'dualstack'", g.ID)
		case g.VPC != b.VPC:
			return nil, 0, apierr.New("InvalidConfigurationRequest", "The target group '%s' is not in the load balancer's VPC '%s'", g.ID, b.VPC)
		}
		out = append(out, w)
	}
	if s := f.TargetGroupStickinessConfig; s != nil && ptr.Val(s.Enabled) {
		if sticky = int(ptr.Val(s.DurationSeconds)); sticky < 1 || sticky > 604800 {
			return nil, 0, invalid("The stickiness duration '%d' must be between 1 and 604800 seconds", sticky)
		}
	}
	return out, sticky, nil
}

var (
	portForm = regexp.MustCompile(`^([0-9]{1,5}|#\{port\})$`)
	hostForm = regexp.MustCompile(`^([a-zA-Z0-9._-]|#\{host\})+$`)
)

func redirect(x *elb.RedirectActionConfig) (model.Redirect, error) {
	r := model.Redirect{
		Protocol: cmp.Or(ptr.Val(x.Protocol), "#{protocol}"), Host: cmp.Or(ptr.Val(x.Host), "#{host}"), Port: cmp.Or(ptr.Val(x.Port), "#{port}"),
		Path: cmp.Or(ptr.Val(x.Path), "/#{path}"), Status: 302,
		Query: ptr.Or(x.Query, "#{query}"), // it may be empty
	}
	if ptr.Val(x.StatusCode) == "HTTP_301" {
		r.Status = 301
	}
	printable := func(s string) bool {
		return len(s) <= 128 && !strings.ContainsFunc(s, func(c rune) bool { return c <= ' ' || c > '~' })
	}
	switch port, _ := strconv.Atoi(r.Port); {
	case !slices.Contains([]string{"HTTP", "HTTPS", "#{protocol}"}, r.Protocol):
		return r, invalidAction("The redirect protocol '%s' must be HTTP, HTTPS or #{protocol}", apierr.Clip(r.Protocol))
	case !portForm.MatchString(r.Port) || port > 65535 || (r.Port[0] != '#' && port == 0):
		return r, invalidAction("The redirect port '%s' must be a number between 1 and 65535, or #{port}", apierr.Clip(r.Port))
	case !hostForm.MatchString(r.Host) || len(r.Host) > 128:
		return r, invalidAction("The redirect host '%s' is not valid", apierr.Clip(r.Host))
	case !strings.HasPrefix(r.Path, "/") || !printable(r.Path):
		return r, invalidAction("The redirect path '%s' must begin with '/', and have at most 128 printable characters", apierr.Clip(r.Path))
	case !printable(r.Query):
		return r, invalidAction("The redirect query '%s' must have at most 128 printable characters", apierr.Clip(r.Query))
	case r.Protocol == "#{protocol}" && r.Host == "#{host}" && r.Port == "#{port}" && r.Path == "/#{path}" && r.Query == "#{query}":
		return r, invalidAction("The redirect must change the protocol, host, port or path to avoid a redirect loop")
	}
	return r, nil
}

func fixedResponse(x *elb.FixedResponseActionConfig) (model.FixedResponse, error) {
	code := ptr.Val(x.StatusCode)
	status, err := strconv.Atoi(code)
	f := model.FixedResponse{Status: status, Type: ptr.Val(x.ContentType), Body: ptr.Val(x.MessageBody)}
	switch {
	case err != nil || len(code) != 3 || !slices.Contains([]byte("245"), code[0]):
		return f, invalidAction("The status code '%s' must be 2XX, 4XX or 5XX", apierr.Clip(code))
	case len(f.Body) > 1024:
		return f, invalidAction("The message body is %d bytes long. The maximum is 1024", len(f.Body))
	case f.Type != "" && !slices.Contains([]string{"text/plain", "text/css", "text/html", "application/javascript", "application/json"}, f.Type):
		return f, invalidAction("The content type '%s' is not supported", apierr.Clip(f.Type))
	}
	return f, nil
}

func toAction(a model.ListenerAction) *elb.Action {
	x := &elb.Action{Type: &a.Type, Order: ptr.NonZero(int64(a.Order))}
	switch a.Type {
	case "forward":
		sticky := &elb.TargetGroupStickinessConfig{Enabled: new(a.Sticky > 0), DurationSeconds: ptr.NonZero(int64(a.Sticky))}
		f := &elb.ForwardActionConfig{TargetGroupStickinessConfig: sticky}
		for _, g := range a.Groups {
			f.TargetGroups = append(f.TargetGroups, &elb.TargetGroupTuple{TargetGroupArn: &g.Group, Weight: new(int64(g.Weight))})
		}
		if len(a.Groups) == 1 {
			x.TargetGroupArn = &a.Groups[0].Group
		}
		x.ForwardConfig = f
	case "redirect":
		r := a.Redirect
		x.RedirectConfig = &elb.RedirectActionConfig{Protocol: &r.Protocol, Host: &r.Host, Port: &r.Port, Path: &r.Path, Query: &r.Query, StatusCode: new("HTTP_" + strconv.Itoa(r.Status))}
	case "fixed-response":
		f := a.Fixed
		x.FixedResponseConfig = &elb.FixedResponseActionConfig{StatusCode: new(strconv.Itoa(f.Status)), ContentType: ptr.NonZero(f.Type), MessageBody: ptr.NonZero(f.Body)}
	}
	return x
}
