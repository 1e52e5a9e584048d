"""Loads the AWS CLI once, for a script that runs each command in a fork. It precedes that script."""
import contextlib
import functools
import gc

from awscli.clidriver import create_clidriver
from botocore.exceptions import DataNotFoundError  # after awscli: version 2 brings its own botocore

gc.disable()  # a collection would also make a fork copy its memory
driver = create_clidriver()
commands = driver.create_help_command().command_table


@functools.cache
def preload(name):
    """Loads the models and the subcommands of "aws NAME", which is most of the work of a command."""
    command = commands["s3api" if name == "s3" else name]
    if not hasattr(command, "service_model"):
        return
    command.create_help_command()
    service = command.service_model.service_name
    # Explicit keys keep the session from caching credentials.
    driver.session.create_client(service, "us-east-1", aws_access_key_id="none", aws_secret_access_key="none")
    with contextlib.suppress(DataNotFoundError):
        driver.session.get_paginator_model(service)


