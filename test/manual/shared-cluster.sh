# shellcheck shell=bash
# Starts the cluster for the pages that do not start their own nodes.
mkdir backups
helenus cluster start --nodes dc1:3 --set "backup_location=file://$HOME/backups"
