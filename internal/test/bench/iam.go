package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/client"
)

// The user is in five groups. Each group has ten policies, and each policy has 20 statements.
const (
	rightsGroups     = 5
	rightsPolicies   = 10
	rightsStatements = 20
)

// rights launches and describes an instance as a user with 50 policies, and as the root user, for whom no policies are
// evaluated.
func rights(ctx context.Context, quick bool) (ours, baseline float64, err error) {
	err = withSimulatedCloud(ctx, func(c *cloud) error {
		root, err := newLauncher(ctx, c, 0)
		if err != nil {
			return err
		}
		amy := *c
		if err := c.user(ctx, &amy); err != nil {
			return err
		}
		user := &launcher{cloud: &amy, image: root.image, subnets: root.subnets}
		span, rounds := pick(quick, 200*time.Millisecond, 3*time.Second), pick(quick, 1, 6)
		side := func(l *launcher) func() (time.Duration, error) {
			return func() (time.Duration, error) { return l.pairs(ctx, span) }
		}
		if path := os.Getenv("MICA_PROFILE"); path != "" { // a profile of both sides, for manual analysis
			go func() { _ = root.profile(ctx, path) }()
		}
		userTakes, rootTakes, err := turns(rounds, side(user), side(root))
		ours, baseline = 1/userTakes, 1/rootTakes
		return err
	}, "--sim-vcpus", "1024", "--sim-memory", "2048G", "--pprof")
	return ours, baseline, err
}

// pairs launches and describes for a while, and returns the time that both together took.
func (l *launcher) pairs(ctx context.Context, span time.Duration) (time.Duration, error) {
	var all []string
	var took time.Duration
	for took < span {
		began := time.Now()
		ids, err := l.launch(ctx, 1)
		if err == nil {
			err = l.call(ctx, nil, "DescribeInstances", "InstanceId.1", ids[0])
		}
		if err != nil {
			return 0, err
		}
		took += time.Since(began)
		all = append(all, ids...)
	}
	err := inParts(all, func(params ...string) error { return l.call(ctx, nil, "TerminateInstances", params...) })
	return took / time.Duration(len(all)), errors.Join(err, inParts(all, func(params ...string) error { return l.settle(ctx, params...) }))
}

// user creates a user whose access comes from the last statement of the last policy, and gives that user's keys to the
// client as.
func (c *cloud) user(ctx context.Context, as *cloud) error {
	api, amy := c.api(), new("amy")
	if err := client.Call(ctx, api, &iam.CreateUserRequest{UserName: amy}); err != nil {
		return err
	}

	for g := range rightsGroups {
		group := "g" + strconv.Itoa(g)
		if err := errors.Join(client.Call(ctx, api, &iam.CreateGroupRequest{GroupName: &group}),
			client.Call(ctx, api, &iam.AddUserToGroupRequest{GroupName: &group, UserName: amy})); err != nil {
			return err
		}
		for p := range rightsPolicies {
			name, document := fmt.Sprintf("%s-%d", group, p), rightsDocument(g*rightsPolicies+p)
			made, err := client.Do(ctx, api, &iam.CreatePolicyRequest{PolicyName: &name, PolicyDocument: &document})
			if err == nil {
				err = client.Call(ctx, api, &iam.AttachGroupPolicyRequest{GroupName: &group, PolicyArn: made.Policy.Arn})
			}
			if err != nil {
				return err
			}
		}
	}

	key, err := client.Do(ctx, api, &iam.CreateAccessKeyRequest{UserName: amy})
	if err != nil {
		return err
	}
	as.signer.AccessKey, as.signer.Secret = *key.AccessKey.AccessKeyId, *key.AccessKey.SecretAccessKey
	return nil
}

// rightsDocument returns a typical policy, which covers some actions on resources with a tag.
func rightsDocument(n int) string {
	statements := make([]string, rightsStatements)
	for s := range statements {
		statements[s] = fmt.Sprintf(`{"Effect":"Allow","Action":["ec2:Run*","ec2:Describe*","ec2:StopInstances"],"Resource":"arn:aws:ec2:*:*:*/*%d-%d","Condition":{"StringEquals":{"aws:ResourceTag/team":"team-%d","aws:RequestedRegion":"eu-central-1"}}}`, n, s, s)
	}
	if n == rightsGroups*rightsPolicies-1 {
		statements[len(statements)-1] = `{"Effect":"Allow","Action":"ec2:*","Resource":"*"}`
	}
	return `{"Version":"2012-10-17","Statement":[` + strings.Join(statements, ",") + `]}`
}
