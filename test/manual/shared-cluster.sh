# shellcheck shell=bash
# Starts the cluster for the pages that do not start their own nodes.
mkdir backups
helenus cluster start --nodes dc1:3 --set dynamic_data_masking_enabled=true --set "backup_location=file://$HOME/backups"
