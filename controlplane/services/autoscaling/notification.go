package autoscaling

import (
	"cmp"
	"errors"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	launchFailed     = launchedEvent + "_ERROR"
	launchedEvent    = "autoscaling:EC2_INSTANCE_LAUNCH"
	terminatedEvent  = "autoscaling:EC2_INSTANCE_TERMINATE"
	testNotification = "autoscaling:TEST_NOTIFICATION"
	maxTopics        = 10
)

var notificationTypes = []string{launchedEvent, launchFailed, terminatedEvent, terminatedEvent + "_ERROR", testNotification}

func registerNotifications(r *registry) {
	wire.Handle(r, writes("PutNotificationConfiguration", groupResource), putNotifications)
	wire.Handle(r, writes("DeleteNotificationConfiguration", groupResource), deleteNotifications)
	wire.Handle(r, reads("DescribeNotificationConfigurations", groupResource), describeNotifications)
	wire.Handle(r, reads("DescribeAutoScalingNotificationTypes", "*"), func(*action.Call, *autoscaling.DescribeAutoScalingNotificationTypesRequest) (*autoscaling.DescribeAutoScalingNotificationTypesAnswer, error) {
		return &autoscaling.DescribeAutoScalingNotificationTypesAnswer{AutoScalingNotificationTypes: notificationTypes}, nil
	})
}

func putNotifications(c *action.Call, in *autoscaling.PutNotificationConfigurationType) (*autoscaling.PutNotificationConfigurationResult, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		if t := store.Topics.Get(c, *in.TopicARN); t == nil || t.Owned != g.Owned {
			return invalid("Invalid topic: %s is not a topic in this account and region.", apierr.Clip(*in.TopicARN))
		}
		if err := allOf(notificationTypes, in.NotificationTypes...); err != nil {
			return err
		}
		g.Notifications = without(g.Notifications, func(n model.Notification) bool { return n.Topic == *in.TopicARN })
		topics := map[string]bool{}
		for _, n := range g.Notifications {
			topics[n.Topic] = true
		}
		if len(topics) >= maxTopics {
			return apierr.New("LimitExceeded", "A group may notify at most %d topics.", maxTopics)
		}
		for _, kind := range sortedSet(in.NotificationTypes) {
			g.Notifications = append(g.Notifications, model.Notification{Topic: *in.TopicARN, Type: kind})
		}
		return publish(c.Tx, g, *in.TopicARN, "test notification", map[string]string{"Event": testNotification})
	})
}

func deleteNotifications(c *action.Call, in *autoscaling.DeleteNotificationConfigurationType) (*autoscaling.DeleteNotificationConfigurationResult, error) {
	return nil, edit(c, in.AutoScalingGroupName, func(g *model.ScalingGroup) error {
		g.Notifications = without(g.Notifications, func(n model.Notification) bool { return n.Topic == *in.TopicARN })
		return nil
	})
}

func describeNotifications(c *action.Call, in *autoscaling.DescribeNotificationConfigurationsType) (*autoscaling.DescribeNotificationConfigurationsAnswer, error) {
	var all []*autoscaling.NotificationConfiguration
	for g := range ownGroups(c) {
		for _, n := range g.Notifications {
			if wanted(in.AutoScalingGroupNames, g.Name) {
				all = append(all, &autoscaling.NotificationConfiguration{AutoScalingGroupName: &g.Name, TopicARN: &n.Topic, NotificationType: &n.Type})
			}
		}
	}
	rows, next, err := pageOf(c, "DescribeNotificationConfigurations", all, func(n *autoscaling.NotificationConfiguration) string {
		return store.Key(*n.AutoScalingGroupName, *n.TopicARN, *n.NotificationType)
	}, in.MaxRecords, in.NextToken)
	return &autoscaling.DescribeNotificationConfigurationsAnswer{NotificationConfigurations: rows, NextToken: next}, err
}

// notify publishes the result of an activity to the topics that are configured for that notification type.
func notify(tx *store.Tx, g *model.ScalingGroup, kind string, a *model.ScalingActivity) (err error) {
	subject := map[string]string{launchedEvent: "launch", launchFailed: "failed launch", terminatedEvent: "termination"}[kind]
	for _, n := range g.Notifications {
		if n.Type == kind && a != nil {
			err = errors.Join(err, publish(tx, g, n.Topic, subject, map[string]string{
				"Event": kind, "ActivityId": a.ID, "EC2InstanceId": a.Instance, "Description": a.What, "Cause": a.Cause, "StatusMessage": a.Failure,
				"StartTime": stamp(a.Began), "EndTime": stamp(cmp.Or(a.Ended, tx.Now())),
			}))
		}
	}
	return err
}

// publish sends a topic or a queue a message about a group.
func publish(tx *store.Tx, g *model.ScalingGroup, topic, what string, message map[string]string) error {
	message["Service"], message["AccountId"], message["Time"] = "AWS Auto Scaling", g.Account, stamp(tx.Now())
	message["AutoScalingGroupName"], message["AutoScalingGroupARN"] = g.Name, groupARN(g)
	return eventbus.Notify(tx, g.Owned, eventbus.Sender{Service: "autoscaling", Source: groupARN(g)}, topic,
		"Auto Scaling: "+what+" for group \""+apierr.Clip(g.Name)+"\"", message)
}
