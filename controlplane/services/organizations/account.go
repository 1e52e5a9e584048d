package organizations

import (
	"cmp"
	"net/mail"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/organizations"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxCreated limits the accounts from CreateAccount, because each gets its own quotas.
const maxCreated = 1000

// creationPrefix and an account's ID form the ID of its creation. A creation is one transaction, so it needs no row.
const creationPrefix = "car-"

func created(n *model.OrgNode) bool { return n != nil && n.Email != "" }

func (s *service) createAccount(c caller, in *api.CreateAccountRequest) (*api.CreateAccountResponse, error) {
	name := norm.NFC.String(*in.AccountName)
	if err := c.checkNewAccount(name, *in.Email); err != nil {
		return nil, err
	}
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err != nil {
		return nil, err
	}

	id, err := accounts.Create(c.Tx, name)
	if err != nil {
		return nil, err
	}
	n := org.Node(c, id)
	n.Email, n.Tags, n.AccessRole = *in.Email, tags, cmp.Or(ptr.Val(in.RoleName), "OrganizationAccountAccessRole")
	if err := store.OrgNodes.Put(c.Tx, n); err != nil {
		return nil, err
	}
	return &api.CreateAccountResponse{CreateAccountStatus: c.creation(id)}, s.prepare(c.Tx, id)
}

func (c caller) checkNewAccount(name, email string) error {
	if !accounts.ValidName(name) {
		return invalid("The account name must have 1 to 50 printable characters, without spaces at its ends.")
	}
	if accounts.CheckNameFree(c, name) != nil {
		return violation("Another account has this name, ID or alias. Choose another name. A closed account keeps its name until " +
			"the operator runs `mica account delete`.")
	}
	if address, err := mail.ParseAddress(email); err != nil || address.Address != email {
		return invalid("The email address must have the form name@example.org.")
	}

	others := c.nodes(created)
	if len(others) >= maxCreated {
		return violation("CreateAccount can create at most %d accounts.", maxCreated)
	}
	for _, id := range others {
		if strings.EqualFold(org.Node(c, id).Email, email) {
			return violation("The account %s already has this email address.", id)
		}
	}
	return nil
}

func (c caller) creation(account string) *api.CreateAccountStatus {
	a := store.Accounts.Get(c, account)
	return &api.CreateAccountStatus{Id: new(creationPrefix + a.ID), AccountId: &a.ID, AccountName: &a.Name, State: new("SUCCEEDED"),
		RequestedTimestamp: &a.Created, CompletedTimestamp: &a.Created}
}

func describeCreation(c caller, in *api.DescribeCreateAccountStatusRequest) (*api.DescribeCreateAccountStatusResponse, error) {
	id, ok := strings.CutPrefix(*in.CreateAccountRequestId, creationPrefix)
	if !ok || !created(org.Node(c, id)) {
		return nil, apierr.New("CreateAccountStatusNotFoundException", "The request '%s' does not exist.", *in.CreateAccountRequestId)
	}
	return &api.DescribeCreateAccountStatusResponse{CreateAccountStatus: c.creation(id)}, nil
}

func listCreations(c caller, in *api.ListCreateAccountStatusRequest) (*api.ListCreateAccountStatusResponse, error) {
	var all []string
	if len(in.States) == 0 || slices.Contains(in.States, "SUCCEEDED") {
		all = c.nodes(created)
	}
	page, next, err := pageOf(c, "ListCreateAccountStatus", all, in.MaxResults, in.NextToken, c.creation)
	return &api.ListCreateAccountStatusResponse{CreateAccountStatuses: page, NextToken: next}, err
}

// closed reports whether a node is an account that CloseAccount has suspended, and that has not been resumed since.
func (c caller) closed(n *model.OrgNode) bool {
	return !n.Closed.IsZero() && n.Closed.Equal(store.Accounts.Get(c, n.ID).Suspension.Since)
}

func (c caller) account(id string) *api.Account {
	a, n := store.Accounts.Get(c, id), org.Node(c, id)
	status, state := "ACTIVE", "ACTIVE"
	switch {
	case c.closed(n):
		status, state = "SUSPENDED", "CLOSED"
	case a.State() == model.AccountDeleting:
		status, state = "PENDING_CLOSURE", "PENDING_CLOSURE"
	case a.State() == model.AccountSuspended:
		status, state = "SUSPENDED", "SUSPENDED"
	}

	method, joined := "CREATED", a.Created
	if joined.Before(c.org.Created) {
		method, joined = "INVITED", c.org.Created
	}
	return &api.Account{
		Id: &id, Arn: new(c.arnOf(id)), Name: &a.Name, Status: &status, State: &state, JoinedMethod: &method, JoinedTimestamp: &joined,
		Email: ptr.NonZero(cmp.Or(n.Email, ptr.Val(store.ClassMembers.Get(c, id)).Student.Email)),
		Paths: []string{org.Path(c.org, org.Lineage(c, id))},
	}
}

func describeAccount(c caller, in *api.DescribeAccountRequest) (*api.DescribeAccountResponse, error) {
	if _, err := c.node("Account", *in.AccountId, org.Account); err != nil {
		return nil, err
	}
	return &api.DescribeAccountResponse{Account: c.account(*in.AccountId)}, nil
}

func listAccounts(c caller, in *api.ListAccountsRequest) (*api.ListAccountsResponse, error) {
	all := c.nodes(func(n *model.OrgNode) bool { return org.Kind(n.ID) == org.Account })
	page, next, err := pageOf(c, "ListAccounts", all, in.MaxResults, in.NextToken, c.account)
	return &api.ListAccountsResponse{Accounts: page, NextToken: next}, err
}

func listAccountsForParent(c caller, in *api.ListAccountsForParentRequest) (*api.ListAccountsForParentResponse, error) {
	all, err := c.children(*in.ParentId, org.Account)
	if err != nil {
		return nil, err
	}
	page, next, err := pageOf(c, "ListAccountsForParent", all, in.MaxResults, in.NextToken, c.account)
	return &api.ListAccountsForParentResponse{Accounts: page, NextToken: next}, err
}

func moveAccount(c caller, in *api.MoveAccountRequest) (*api.MoveAccountResult, error) {
	n, noAccount := c.node("Account", *in.AccountId, org.Account)
	from, noSource := c.ordinary("SourceParent", *in.SourceParentId, org.Root, org.Unit)
	to, noDestination := c.ordinary("DestinationParent", *in.DestinationParentId, org.Root, org.Unit)
	switch err := cmp.Or(noAccount, noSource, noDestination); {
	case err != nil:
		return nil, err
	case n.Parent == to.ID:
		return nil, apierr.New("DuplicateAccountException", "The account %s is already in %s.", n.ID, to.ID)
	case n.Parent != from.ID:
		return nil, apierr.New("AccountNotFoundException", "The account %s is in %s, not in %s.", n.ID, n.Parent, from.ID)
	}
	n.Parent = to.ID
	return nil, store.OrgNodes.Put(c.Tx, n)
}

// closeAccount suspends an account. Only the operator's own commands delete its data.
func closeAccount(c caller, in *api.CloseAccountRequest) (*api.CloseAccountResult, error) {
	n, err := c.node("Account", *in.AccountId, org.Account)
	switch {
	case err != nil:
		return nil, err
	case n.ID == c.org.Management:
		return nil, violation("The operator's account cannot be closed.")
	case c.closed(n):
		return nil, apierr.New("AccountAlreadyClosedException", "The account %s is already closed.", n.ID)
	}

	if err := accounts.Suspend(c.Tx, n.ID, "The account was closed."); err != nil {
		return nil, err
	}
	n.Closed = store.Accounts.Get(c, n.ID).Suspension.Since
	return nil, store.OrgNodes.Put(c.Tx, n)
}
