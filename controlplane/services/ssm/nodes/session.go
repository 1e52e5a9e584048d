package nodes

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"iter"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/datachannel"
	"github.com/micacloud/mica/internal/base/ptr"
)

// tokenLife is how long a client has to connect after StartSession.
const tokenLife = 5 * time.Minute

func ownSession(c *action.Call, id string) *model.SSMSession {
	if row := store.SSMSessions.Get(c, id); row != nil && row.Owned == c.Owner() {
		return row
	}
	return nil
}

// acceptsSessions returns nil if a session to an instance can start, and otherwise the reason.
func (s *service) acceptsSessions(c *action.Call, id string) error {
	if err := s.online(c, id); err != nil {
		return err
	}
	_, err := s.sessionBoot(c, c.Tx, id)
	return err
}

// sessionBoot is reachable for sessions, which need one more permission of the instance's role, as at AWS.
func (s *service) sessionBoot(ctx context.Context, tx *store.Tx, id string) (*model.Boot, error) {
	i := store.Instances.Get(tx, id)
	b, err := s.reachable(ctx, tx, i)
	if err == nil && !s.roleAllows(ctx, tx, i, "ssmmessages:OpenDataChannel") {
		return nil, errors.New("the instance's role does not allow ssmmessages:OpenDataChannel")
	}
	return b, err
}

// callerOf returns the name with which the caller's session IDs begin, and the caller's aws:userid.
func callerOf(c *action.Call) (name, id string) {
	who, session := c.Identity, ptr.Val(c.Identity.Session)
	switch {
	case session.Role != "":
		return session.Name, session.Role + ":" + session.Name
	case session.Federated != "":
		return session.Federated, c.Account + ":" + session.Federated
	case who.IsRoot():
		return "root", c.Account
	}
	row := ptr.Val(store.IdentitiesByName.First(c, store.IAMName(c.Account, model.IAMUser, who.User)))
	return row.Name, row.ID
}

func (s *service) startSession(c *action.Call, in *ssm.StartSessionRequest) (*ssm.StartSessionResponse, error) {
	d, err := loadDocument(c, ptr.Or(in.DocumentName, document.DefaultSession), "", "")
	if err != nil {
		return nil, err
	}
	if d.Type != document.TypeSession {
		return nil, apierr.New("InvalidDocument", "%s is not a Session document.", d.Name)
	}
	settings, err := d.parsed.Session(givenBy(c, in.Parameters), s.lookup(c))
	if err != nil {
		return nil, parameterError(err)
	}
	if err := s.acceptsSessions(c, *in.Target); err != nil {
		return nil, apierr.New("TargetNotConnected", "%s is not connected: %v.", apierr.Clip(*in.Target), err)
	}
	if err := kit.CheckQuota(c, s.limits, &quotaSessions, store.SSMSessionsByEnded.Count(c, unfinished(c.Owner()))); err != nil {
		return nil, err
	}
	name, callerID := callerOf(c)
	token := rand.Text() + rand.Text()
	digest := sha256.Sum256([]byte(token))
	row := &model.SSMSession{
		ID: name + "-" + strings.ToLower(rand.Text()), Owned: c.Owner(), Instance: *in.Target, Document: d.Name, Reason: ptr.Val(in.Reason),
		Caller: c.Actor, CallerID: callerID, Settings: kit.Pack(settings), TokenDigest: digest[:], Status: ssm.SessionStatusConnecting, Started: c.Now(),
	}
	stream := strings.Replace(c.Identity.Origin, "http", "ws", 1) + datachannel.Path + url.PathEscape(row.ID) + "?role=publish_subscribe"
	if err := store.SSMSessions.Put(c.Tx, row); err != nil {
		return nil, err
	}
	if err := sessionHistory.Prune(c.Tx, row.Owned); err != nil {
		return nil, err
	}
	return &ssm.StartSessionResponse{SessionId: &row.ID, TokenValue: &token, StreamUrl: &stream}, nil
}

// endSession records the end of a session, unless it is nil or has ended. Its relay then closes the connection.
func endSession(tx *store.Tx, row *model.SSMSession, reason string) error {
	if row == nil || !row.Ended.IsZero() {
		return nil
	}
	next := *row
	next.Status, next.Details, next.Ended, next.Settings, next.TokenDigest = ssm.SessionStatusTerminated, reason, tx.Now(), "", nil
	return store.SSMSessions.Put(tx, &next)
}

// terminateSession succeeds for an unknown session too, because AWS's model has no error for that.
func terminateSession(c *action.Call, in *ssm.TerminateSessionRequest) (*ssm.TerminateSessionResponse, error) {
	return &ssm.TerminateSessionResponse{SessionId: in.SessionId}, endSession(c.Tx, ownSession(c, *in.SessionId), "terminated by "+c.Actor)
}

// resumeSession is called by a plugin that has lost its connection. A response without a token makes the plugin exit,
// whereas it would hang after an error.
func resumeSession(c *action.Call, in *ssm.ResumeSessionRequest) (*ssm.ResumeSessionResponse, error) {
	row := ownSession(c, *in.SessionId)
	if row == nil {
		return nil, apierr.New("DoesNotExistException", "The session %s does not exist.", *in.SessionId)
	}
	return &ssm.ResumeSessionResponse{SessionId: in.SessionId}, endSession(c.Tx, row, "the client lost its connection")
}

func describeSessions(c *action.Call, in *ssm.DescribeSessionsRequest) (*ssm.DescribeSessionsResponse, error) {
	type row = *model.SSMSession
	f := filter[row]{
		tests: []func(row) bool{func(r row) bool { return r.Ended.IsZero() == (*in.State == ssm.SessionStateActive) }},
		fields: map[string]func(row) string{
			"SessionId": func(r row) string { return r.ID }, "Target": func(r row) string { return r.Instance },
			"Owner": func(r row) string { return r.Caller }, "Status": func(r row) string { return r.Status },
		},
	}
	for _, x := range in.Filters {
		if order, ok := timeOrder[*x.Key]; ok {
			f.addTime(func(r row) time.Time { return r.Started }, order, *x.Value)
		} else {
			f.add(*x.Key, "", *x.Value)
		}
	}
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[row]{
		Name: "DescribeSessions", Rows: store.SSMSessionsByNewest.Prefix(c, store.Key(c.Account, c.Region, "")),
		Key: func(r row) string { return store.NewestFirst(r.Started, r.ID) },
	})
	return &ssm.DescribeSessionsResponse{NextToken: next, Sessions: kit.Map(rows, func(r row) *ssm.Session {
		return &ssm.Session{
			SessionId: &r.ID, Target: &r.Instance, Status: &r.Status, StartDate: &r.Started, EndDate: optional(r.Ended),
			DocumentName: &r.Document, Owner: &r.Caller, Reason: optional(r.Reason), Details: optional(r.Details),
		}
	})}, err
}

// sessionLoop ends the sessions that nothing relays: those that no client opened, and those of a former leader.
func (s *service) sessionLoop() reconcile.Loop {
	abandoned := func(row *model.SSMSession, now time.Time) bool {
		_, relayed := s.sessions.Load(ptr.Val(row).ID)
		return row != nil && !relayed && (row.Status == ssm.SessionStatusConnected || now.Sub(row.Started) > tokenLife)
	}
	return reconcile.Loop{
		Name: "ssm-sessions", Interval: 15 * time.Second,
		Keys: func(v store.View) iter.Seq[string] {
			return keysOf(store.SSMSessionsByEnded.Prefix(v, "no"), func(r *model.SSMSession) string { return r.ID })
		},
		Do: func(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
			if !abandoned(store.SSMSessions.Get(db.Stale(), id), now) {
				return 0, nil
			}
			return 0, db.Update(ctx, store.Meta{Action: "ssm:EndSession", Actor: "control"}, func(tx *store.Tx) error {
				return endSession(tx, store.SSMSessions.Get(tx, id), "the session has no connection")
			})
		},
	}
}
