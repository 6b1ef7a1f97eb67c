# shellcheck shell=bash
# Starts a node like that of `helenus quickstart`, which most readers have. The section on masks asks for the one setting.
helenus server --set dynamic_data_masking_enabled=true >node.out 2>&1 &
until grep -qs 'is ready' node.out; do
  kill -0 $! || { cat node.out; exit 1; }
  sleep 0.1
done
