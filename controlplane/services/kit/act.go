package kit

import (
	"cmp"
	"context"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
)

// Delegate returns the record that lets a service act for the caller later. Store it with the resource, whose ARN is
// source. If role is empty, the service will have the caller's own permissions. Otherwise the caller must be allowed
// to pass the role, and the role must trust the service.
func (e *Env) Delegate(c *action.Call, service, role, source string) (model.Delegation, error) {
	if role == "" {
		d, err := ofCaller(c, service)
		d.Saved = savedAt(c)
		return WithEditors(d, c), err
	}
	if err := e.Require(c, PassRole(role, service, source)); err != nil {
		return model.Delegation{}, err
	}
	found := Role(c, c.Account, role)
	if found == nil {
		return model.Delegation{}, denied("The role %s does not exist in this account.", apierr.Clip(role))
	}
	return model.Delegation{Service: service, Principal: found.ID, Passed: true, Saved: savedAt(c)}, e.checkTrust(c, found, service, source)
}

func ofCaller(c *action.Call, service string) (model.Delegation, error) {
	who := c.Identity
	d := model.Delegation{Service: service, From: who.From, VPC: who.VPC, Secure: who.Secure}
	if s := who.Session; s != nil {
		d.Principal, d.Session, d.Issued = s.Role, s.Name, s.Issued
		d.Person = s.Person
		d.Federated, d.Provider, d.Instance = s.Federated, s.Provider, s.Instance
		d.Policies, d.Tags, d.MFA = s.Policies, s.Tags, !s.MFA.IsZero()
	}
	if d.Principal == "" && who.User != "" && who.User != "root" {
		user := store.IdentitiesByName.First(c, store.IAMName(c.Account, model.IAMUser, who.User))
		if user == nil {
			return d, denied("The user %s no longer exists.", who.User)
		}
		d.Principal = user.ID
	}
	return d, nil
}

// Role returns an account's role by its ARN, or nil.
func Role(r store.Reader, account, role string) *model.Identity {
	a, _ := arn.Parse(role)
	found := store.IdentitiesByName.First(r, store.IAMName(account, model.IAMRole, a.Name()))
	if found == nil || found.ARN() != role {
		return nil
	}
	return found
}

func (e *Env) checkTrust(r store.Reader, role *model.Identity, service, source string) error {
	ok, err := e.Access.Trusts(r, role, service, source)
	if err == nil && !ok {
		return denied("The role %s does not trust %s. Allow sts:AssumeRole for that service in the role's trust policy.", role.ARN(), service)
	}
	return err
}

func denied(format string, args ...any) error {
	return apierr.WithStatus(http.StatusForbidden, "AccessDenied", format, args...)
}

// ActFor returns the call in which a service acts on behalf of the resource with the ARN source. Pass it to Do, which
// authorizes each action by the policies of that moment. It fails if the user or role is gone, or if a passed role no
// longer trusts the service.
//
// A zero Delegation acts as the account's root, without service control policies. Rows from before schema 8 have it,
// and so does the operator.
func (e *Env) ActFor(ctx context.Context, tx *store.Tx, owner model.Owned, d model.Delegation, source string) (*action.Call, error) {
	who := action.Identity{Account: owner.Account, Region: owner.Region, User: "root", Secure: true, Cloud: reflect.ValueOf(d).IsZero()}
	who.InvokedBy = cmp.Or(d.Service, serviceOf(source))
	if d.Service != "" && !d.Passed {
		who.Via, who.From, who.VPC, who.Secure = d.Service, d.From, d.VPC, d.Secure
	}
	session := &action.Session{
		Name: d.Session, Issued: cmp.Or(d.Issued, tx.Now()), Ends: tx.Now().Add(time.Hour),
		Federated: d.Federated, Provider: d.Provider, Instance: d.Instance, Policies: d.Policies, Tags: d.Tags, Person: d.Person,
	}
	if d.MFA {
		session.MFA = tx.Now()
	}
	if !d.Issued.IsZero() || d.MFA || d.Federated != "" {
		who.Session = session
	}
	switch principal := store.Identities.Get(tx, d.Principal); {
	case d.Principal == "":
	case principal == nil:
		return nil, denied("The user or role that %s acts for was deleted. Update the resource as a user who has the required permissions.", source)
	case principal.Kind == model.IAMUser:
		who.User = principal.Name
	default:
		who.User, who.Session, session.Role, session.RoleName = "", session, principal.ID, principal.Name
		if d.Passed {
			session.Name = cmp.Or(d.Session, strings.TrimSuffix(d.Service, ".amazonaws.com"))
			if err := e.checkTrust(tx, principal, d.Service, source); err != nil {
				return nil, err
			}
		}
	}

	inputs := &action.Inputs{Saved: d.Saved, Editors: slices.Clip(d.Editors)}
	return &action.Call{Tx: tx, Context: ctx, Account: owner.Account, Region: owner.Region, Actor: source, Identity: who, Inputs: inputs}, nil
}

// serviceOf returns the principal of the service that has a resource. A source that is no ARN stands for Mica's own work.
func serviceOf(source string) string {
	resource, _ := arn.Parse(source)
	switch resource.Service {
	case "":
		return "mica"
	case "jobs":
		return "jobs.mica"
	}
	return resource.Service + ".amazonaws.com"
}

// RequireOfEither returns an error unless the caller has some permissions, or a role that the caller passes has them.
// role may be empty. It is for a resource that only delivers messages, and is checked once, when it is saved.
func (e *Env) RequireOfEither(c *action.Call, service, role, source string, needs ...wire.Resource) error {
	if err := e.Require(c, needs...); err == nil || role == "" {
		return err
	}
	d, err := e.Delegate(c, service, role, source)
	if err != nil {
		return err
	}
	asRole, err := e.ActFor(c.Context, c.Tx, c.Owner(), d, source)
	if err != nil {
		return err
	}
	return e.Require(asRole, needs...)
}

// Finding is a stored resource that acts with more permissions than it would be given today, or that can no longer act.
// `mica doctor` lists them.
type Finding struct {
	Resource string `json:"resource"` // an ARN, or the place of a store
	Problem  string `json:"problem"`  // a sentence that says what to do
	// Topic is the name of doctor's check, if the problem is not about permissions.
	Topic string `json:"topic,omitempty"`
}

// Findings returns the findings of all services.
func (e *Env) Findings(ctx context.Context, v store.View) (all []Finding) {
	for _, s := range e.Services {
		if s.Findings != nil {
			all = append(all, s.Findings(ctx, v.ReadOnly())...)
		}
	}
	return all
}
