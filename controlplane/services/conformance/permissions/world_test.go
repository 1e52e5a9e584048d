package permissions

import (
	"context"
	"errors"
	"maps"
	"net/netip"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/api/wire/gen/kms"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	account = servicetest.Operator // it has no quotas, and owns the image
	region  = servicetest.Region
	zone    = servicetest.Zone
)

// fixtures create, by service, the resources that the service's requests name. Each resource should have a tag and
// every optional property that has a condition key.
var fixtures = map[string]func(*world){}

// world is a cloud with all services, a role, an instance profile and a KMS key.
type world struct {
	t  *testing.T
	db store.DB
	*kit.Env
	role, profile, key string // ARNs

	// values are what fill gives to members, by "Member" or "Action.Member". A list has one item, and also takes the
	// value of its name without the final s. An empty value leaves the member out.
	values map[string]string
	// extra has more requests, by action, for members that exclude each other.
	extra map[string][]wire.Input
}

func newWorld(t *testing.T, service string) *world {
	w := &world{t: t, db: servicetest.NewDB(t), extra: map[string][]wire.Input{}}
	w.Env = services.New(services.Config{
		Env: kit.Env{Keys: seal.New(), CheckTarget: func(string, string) error { return nil }},
		EC2: ec2.Deps{
			Regions:    []ec2.Region{{Name: region, Zones: []ec2.Zone{{Name: zone, ID: "euc1-az1"}}}},
			PublicPool: netip.MustParsePrefix("100.127.0.0/24"), ImageBuckets: map[string]string{"disks": "/srv/disks"},
		},
	})
	const trust = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":
		["ec2.amazonaws.com","dlm.amazonaws.com","fis.amazonaws.com","spotfleet.amazonaws.com","autoscaling.amazonaws.com","config.amazonaws.com"]}}}`
	name, tags := new("fixture"), []*iam.Tag{{Key: new("team"), Value: new("a")}}
	w.role = *do[iam.CreateRoleResponse](w, "iam:CreateRole", &iam.CreateRoleRequest{RoleName: name, AssumeRolePolicyDocument: new(trust), Tags: tags}).Role.Arn
	w.profile = *do[iam.CreateInstanceProfileResponse](w, "iam:CreateInstanceProfile",
		&iam.CreateInstanceProfileRequest{InstanceProfileName: name, Tags: tags}).InstanceProfile.Arn
	do[iam.AddRoleToInstanceProfileResult](w, "iam:AddRoleToInstanceProfile", &iam.AddRoleToInstanceProfileRequest{InstanceProfileName: name, RoleName: name})
	w.key = *do[kms.CreateKeyResponse](w, "kms:CreateKey", &kms.CreateKeyRequest{Tags: []*kms.Tag{{TagKey: new("team"), TagValue: new("a")}}}).KeyMetadata.Arn
	w.values = map[string]string{"ImageId": servicetest.Image, "InstanceType": "t3.nano", "AvailabilityZone": zone, "Key": "team", "TagKey": "team"}
	for s := range store.SubnetsByAccount.All(w.db.Stale(), account) {
		w.set(map[string]string{"SubnetId": s.ID, "VpcId": s.VPC})
	}
	if fixture := fixtures[service]; fixture != nil {
		fixture(w)
	}
	return w
}

func (w *world) set(values map[string]string) { maps.Copy(w.values, values) }

func (w *world) call(tx *store.Tx) *action.Call {
	who := action.Identity{Account: account, Region: region, User: "root"}
	who.Signature = action.Signature{Algorithm: "AWS4-HMAC-SHA256", Time: time.Now(), Payload: "UNSIGNED-PAYLOAD", TLS: "1.3"}
	return &action.Call{Tx: tx, Context: context.Background(), Account: account, Region: region, Identity: who}
}

// update changes the state directly, for what no action can do.
func (w *world) update(change func(*store.Tx) error) {
	w.t.Helper()
	require.NoError(w.t, w.db.Update(context.Background(), store.Meta{}, change))
}

// do runs an action as the account's root.
func do[Out any](w *world, name string, in wire.Input) (out *Out) {
	w.t.Helper()
	service, short, _ := strings.Cut(name, ":")
	a, err := w.Registry.Find(w.Registry.Service(service), short)
	require.NoError(w.t, err)
	w.update(func(tx *store.Tx) (err error) {
		c := w.call(tx)
		if c.Prepared, err = a.Prepare(c.Within(c.Context), in); err == nil {
			out, err = kit.Do[Out](w.Env, c, name, in)
		}
		if err != nil {
			return errors.Join(errors.New(name), err)
		}
		return nil
	})
	return out
}

// requests returns a request of an action with every member filled, and the fixture's extra ones.
func (w *world) requests(a *wire.Action[*action.Call]) []wire.Input {
	in := a.NewInput()
	w.fill(a.Name, "", reflect.ValueOf(in).Elem(), 0)
	return append([]wire.Input{in}, w.extra[a.Name]...)
}

// resources returns what the front would authorize for a request.
func (w *world) resources(a *wire.Action[*action.Call], in wire.Input) []wire.Resource {
	return w.Registry.Resources(a, w.call(w.db.Stale().ReadOnly()), in)
}

// maxDepth ends the recursion in types that contain themselves.
const maxDepth = 16

func (w *world) fill(action, member string, v reflect.Value, depth int) {
	text, known := w.value(action, member)
	if (known && text == "") || depth > maxDepth {
		return
	}
	if !known {
		text = "x"
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		w.fill(action, member, v.Elem(), depth+1)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		w.fill(action, member, v.Index(0), depth+1)
	case reflect.Map:
		item := reflect.New(v.Type().Elem()).Elem()
		w.fill(action, member, item, depth+1)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf("team"), item)
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			v.Set(reflect.ValueOf(time.Now()))
			return
		}
		for i := range v.NumField() {
			w.fill(action, v.Type().Field(i).Name, v.Field(i), depth+1)
		}
	case reflect.String:
		v.SetString(text)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int64:
		v.SetInt(1)
	case reflect.Float64:
		v.SetFloat(1)
	}
}

func (w *world) value(action, member string) (string, bool) {
	for _, name := range []string{action + "." + member, member, strings.TrimSuffix(member, "s")} {
		if text, ok := w.values[name]; ok {
			return text, true
		}
	}
	return "", false
}

// eachService runs a test for each service, with the service's actions and a new world.
func eachService(t *testing.T, test func(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call])) {
	for _, s := range services.New(services.Config{}).Services {
		t.Run(s.API.Name, func(t *testing.T) {
			w := newWorld(t, s.API.Name)
			var actions []*wire.Action[*action.Call]
			for a := range w.Registry.Actions() {
				if a.Of == s.API {
					actions = append(actions, a)
				}
			}
			test(t, w, s, actions)
		})
	}
}
