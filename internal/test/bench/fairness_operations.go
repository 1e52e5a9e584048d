package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
)

// A filler creates the nth resource of a kind.
type filler func(n int) error

// busyRunbook repeats a step with a large input until it reaches the limit of steps.
var busyRunbook = `{"schemaVersion": "0.3", "parameters": {"Text": {"type": "String", "default": "` + strings.Repeat("x", 2000) + `"}},
"mainSteps": [{"name": "a", "action": "aws:branch", "inputs": {"Choices": [{"NextStep": "a", "Variable": "{{ Text }}", "StartsWith": "x"}]}}]}`

// busyTemplate expands to some megabytes, and has resources that keep its stack in progress.
var busyTemplate = `Transform: AWS::LanguageExtensions
Conditions: {Never: !Equals [1, 2]}
Resources:
  Gate: {Type: AWS::CloudFormation::WaitCondition, CreationPolicy: {ResourceSignal: {Timeout: PT1H}}}
  Fn::ForEach::Handles: [Name, [A, B, C, D, E, F, G, H], {"Handle${Name}": {Type: AWS::CloudFormation::WaitConditionHandle}}]
  Unused:
    Type: AWS::CloudFormation::WaitConditionHandle
    Condition: Never
    Metadata:
      Fn::ForEach::Text: [Text, [` + strings.Repeat("x", 4000) + `], {text: "` + strings.Repeat("${Text}", 250) + `"}]
`

// request sends a request, and returns a text member of its JSON response. It repeats a request that is throttled.
func (c *cloud) request(ctx context.Context, r harness.Raw, member string) (string, error) {
	for {
		body, err := r.Call(ctx, c.api())
		if err != nil && tryLater.MatchString(err.Error()) {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		_, rest, _ := strings.Cut(body, `"`+member+`":"`)
		text, _, _ := strings.Cut(rest, `"`)
		return text, err
	}
}

func ssmRequest(action, format string, args ...any) harness.Raw {
	return harness.JSON("ssm", "AmazonSSM."+action, fmt.Sprintf(format, args...))
}

func sqsRequest(action, format string, args ...any) harness.Raw {
	r := harness.JSON("sqs", "AmazonSQS."+action, fmt.Sprintf(format, args...))
	r.Header.Set("Content-Type", "application/x-amz-json-1.0")
	return r
}

func (c *cloud) startRunbook(ctx context.Context) error {
	_, err := c.request(ctx, ssmRequest("StartAutomationExecution", `{"DocumentName":"busy"}`), "")
	return err
}

// operationFillers returns the fillers of stacks, runbooks, maintenance windows, experiments and queues.
func (c *cloud) operationFillers(ctx context.Context) ([]filler, error) {
	_, err := c.request(ctx, ssmRequest("CreateDocument", `{"Name":"busy","DocumentType":"Automation","Content":%q}`, busyRunbook), "")
	if err != nil {
		return nil, fmt.Errorf("create a runbook: %w", err)
	}
	experiments, err := c.experimentFiller(ctx)
	if err != nil {
		return nil, fmt.Errorf("create an experiment's template: %w", err)
	}
	queue, err := c.request(ctx, sqsRequest("CreateQueue", `{"QueueName":"full"}`), "QueueUrl")
	if err != nil {
		return nil, fmt.Errorf("create a queue: %w", err)
	}

	return []filler{
		func(n int) error {
			return c.call(ctx, nil, "cloudformation:CreateStack", "StackName", fmt.Sprint("s", n), "TemplateBody", busyTemplate,
				"Capabilities.member.1", "CAPABILITY_AUTO_EXPAND")
		},
		func(int) error { return c.startRunbook(ctx) },
		func(n int) error { return c.createBusyWindow(ctx, n) },
		experiments,
		func(n int) error {
			_, err := c.request(ctx, sqsRequest("CreateQueue", `{"QueueName":"q%d"}`, n), "")
			return err
		},
		func(int) error {
			message := strings.Repeat(rand.Text(), 4000)
			_, err := c.request(ctx, sqsRequest("SendMessage", `{"QueueUrl":%q,"MessageBody":%q}`, queue, message), "")
			return err
		},
	}, nil
}

// createBusyWindow creates a window that starts the runbook every minute.
func (c *cloud) createBusyWindow(ctx context.Context, n int) error {
	window, err := c.request(ctx, ssmRequest("CreateMaintenanceWindow",
		`{"Name":"window%d","Schedule":"cron(* * * * ? *)","Duration":2,"Cutoff":0,"AllowUnassociatedTargets":true}`, n), "WindowId")
	if err != nil {
		return err
	}
	_, err = c.request(ctx, ssmRequest("RegisterTaskWithMaintenanceWindow", `{"WindowId":%q,"TaskType":"AUTOMATION","TaskArn":"busy"}`, window), "")
	return err
}

func (c *cloud) experimentFiller(ctx context.Context) (filler, error) {
	trust := `{"Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"fis.amazonaws.com"}}}`
	role, err := c.get(ctx, "Arn", "iam:CreateRole", "RoleName", "fis", "AssumeRolePolicyDocument", trust)
	if err != nil {
		return nil, err
	}
	template, err := c.request(ctx, harness.Raw{Service: "fis", Path: "/experimentTemplates", Body: fmt.Sprintf(
		`{"clientToken":"a","description":"wait","roleArn":%q,"stopConditions":[{"source":"none"}],
		"actions":{"wait":{"actionId":"aws:fis:wait","parameters":{"duration":"PT1H"}}}}`, role)}, "id")

	return func(n int) error {
		body := fmt.Sprintf(`{"clientToken":"%d","experimentTemplateId":%q}`, n, template)
		_, err := c.request(ctx, harness.Raw{Service: "fis", Path: "/experiments", Body: body}, "")
		return err
	}, err
}

// liveHeap returns the bytes of the server's heap that are in use after a collection.
func (c *cloud) liveHeap(ctx context.Context) (float64, error) {
	var body []byte
	for _, path := range []string{"/debug/pprof/heap?gc=1", "/debug/pprof/heap?gc=1", "/metrics"} { // pools empty in two collections
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+c.address+path, nil)
		if err != nil {
			return 0, err
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return 0, err
		}
		body, err = io.ReadAll(response.Body)
		if err = errors.Join(err, response.Body.Close()); err != nil {
			return 0, err
		}
	}

	_, rest, _ := strings.Cut(string(body), "\ngo_memstats_heap_alloc_bytes ")
	number, _, _ := strings.Cut(rest, "\n")
	return strconv.ParseFloat(number, 64)
}
