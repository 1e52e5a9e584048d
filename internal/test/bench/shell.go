package main

import (
	"context"
	"encoding/base64"
	"io"
	"net"
	"strings"
	"time"
)

// shellData has the tiny guest run what comes to port 2323, and keep what comes to port 2324 as a program.
const shellData = "#!/bin/sh\nnc -ll -p 2323 -e /bin/sh &\nnc -ll -p 2324 -e /bin/sh -c 'cat > /bin/guestload; chmod +x /bin/guestload' &\n"

// shellGuest launches a tiny guest with that user data.
func (c *cloud) shellGuest(ctx context.Context) (snapshotGuest, error) {
	ami, err := c.importGuest(ctx, "tiny")
	if err != nil {
		return snapshotGuest{}, err
	}
	i, err := c.launchShell(ctx, ami)
	if err == nil {
		err = c.openShellPorts(ctx)
	}
	return snapshotGuest{c, i}, err
}

// launchShell launches an image with shellData, and waits until the instance runs.
func (c *cloud) launchShell(ctx context.Context, ami string, params ...string) (instance, error) {
	userData := base64.StdEncoding.EncodeToString([]byte(shellData))
	i, err := c.run(ctx, append(params, "ImageId", ami, "InstanceType", "t3.nano", "UserData", userData)...)
	if err != nil {
		return i, err
	}
	return c.await(ctx, i.ID, "running")
}

// openShellPorts opens the ports of shellData in the default security group.
func (c *cloud) openShellPorts(ctx context.Context) error {
	return c.call(ctx, nil, "AuthorizeSecurityGroupIngress", "GroupName", "default",
		"IpProtocol", "tcp", "FromPort", "2323", "ToPort", "2324", "CidrIp", "0.0.0.0/0")
}

func shell(ctx context.Context, address, command string) (string, error) {
	return send(ctx, address+":2323", []byte("{ "+command+"; } 2>&1\n"))
}

// send writes to a port of a guest that may still boot, and returns the answer.
func send(ctx context.Context, to string, data []byte) (string, error) {
	dialer := &net.Dialer{Timeout: 10 * time.Second}
	c, err := dialer.DialContext(ctx, "tcp", to)
	for end := time.Now().Add(time.Minute); err != nil && ctx.Err() == nil && time.Now().Before(end); {
		time.Sleep(100 * time.Millisecond)
		c, err = dialer.DialContext(ctx, "tcp", to)
	}
	if err != nil {
		return "", err
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(2 * time.Minute))
	if _, err := c.Write(data); err != nil {
		return "", err
	}
	_ = c.(*net.TCPConn).CloseWrite()
	out, err := io.ReadAll(c)
	return strings.TrimSpace(string(out)), err
}
