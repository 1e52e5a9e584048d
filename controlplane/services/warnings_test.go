package services

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestKeysThatAreNeverSetGetAWarning(t *testing.T) {
	env := New(Config{})
	for key, want := range map[string]string{
		"aws:SourceOrgID":           "aws:SourceOrgID, which Mica never sets.",
		"ec2:InstanceTyp":           "ec2:InstanceTyp, which Mica never sets.",
		"cloudwatch:HasAccessGrant": "never sets (access grants are not supported).",
		"EC2:instancetype":          "",
		"aws:RequestTag/team":       "",
		"autoscaling:MaxSize":       "",
		"iam:PassedToService":       "",
		"rds:DatabaseName":          "",
		"s3:ExistingObjectTag/team": "",
		"s3:x-amz-grant-read":       "s3:x-amz-grant-read, which Mica never sets (these grants are refused).",
		"s3:prefix":                 "",
	} {
		document := `{"Version":"2012-10-17","Statement":{"Effect":"Deny","Action":"ec2:*","Resource":"*","Condition":{"StringEquals":{"` + key + `":"x"}}}}`
		amy := &model.Identity{ID: "AIDAAMY", Account: "111111111111", Kind: model.IAMUser, Name: "amy", Path: "/",
			Inline: []model.InlinePolicy{{Name: "guard", Document: document}}}
		db := store.NewMemory()
		require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return store.Identities.Put(tx, amy) }))
		e, err := Explain(env, db.Stale(), []string{"north-1"}, Question{Who: "amy", Action: "ec2:RunInstances"})
		require.NoError(t, err)
		findings := Findings(t.Context(), env, db.Stale())
		switch {
		case want == "" && len(findings)+len(e.Warnings) == 0:
		case want == "" || len(findings) != 1 || len(e.Warnings) != 1,
			findings[0].Resource != amy.ARN() || !strings.Contains(findings[0].Problem, want) || !strings.Contains(e.Warnings[0], want):
			t.Errorf("%s: doctor says %q and explain says %q, want %q", key, findings, e.Warnings, want)
		}
	}
}
